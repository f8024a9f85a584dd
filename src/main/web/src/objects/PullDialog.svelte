<script lang="ts">
  import { onDestroy } from 'svelte';
  import { SvelteMap } from 'svelte/reactivity';
  import { linesOf } from '../api/lines';
  import { node } from '../api/node.svelte';
  import Field from '../create/Field.svelte';
  import { bytes } from '../shared/format';
  import Warning from '../shared/Warning.svelte';
  import FormDialog from './FormDialog.svelte';
  import { INCOMPLETE } from './inventory.svelte';
  import LoginFields from './LoginFields.svelte';
  import NodeField from './NodeField.svelte';
  import { authOf, type PullLine, pullQuery } from './pull';

  let { onclose }: { onclose: () => void } = $props();

  const leaving = new AbortController();
  const parts = new SvelteMap<string, PullLine>();

  let image = $state('');
  let on = $state('');
  let isPrivate = $state(false);
  let username = $state('');
  let password = $state('');
  let done = $state.raw<{ status: string; missing: string[] }>();

  onDestroy(() => leaving.abort());

  async function pull(): Promise<void> {
    parts.clear();
    const headers: Record<string, string> = isPrivate ? { 'X-Registry-Auth': authOf(username, password) } : {};
    const response = await node.ask(`/images/create?${pullQuery(image.trim(), on)}`, { method: 'POST', headers, signal: leaving.signal });
    const missing = response.headers.has(INCOMPLETE) ? [response.headers.get(INCOMPLETE)!] : [];
    let result = '';
    for await (const text of linesOf(response)) {
      const line = JSON.parse(text.trim() || '{}') as PullLine;
      const { id, status = '', error } = line;
      if (error) {
        throw new Error(error);
      } else if (status.startsWith('Status: ')) {
        result = status.slice('Status: '.length);
      } else if (status.startsWith('Other nodes')) {
        missing.push(status);
      } else if (id && !status.startsWith('Pulling from')) {
        parts.set(id, line);
      }
    }
    if (!result) {
      throw new Error('The pull broke off. Try it again.');
    }
    done = { status: result, missing };
  }
</script>

<FormDialog title="Pull an image" action={done ? '' : 'Pull'} onsubmit={pull} {onclose}>
  {#if done}
    <div role="status"><Warning tone="good" text={done.status} /></div>
    {#if done.missing.length > 0}<Warning text="Some nodes did not get the image.">{done.missing.join(' ')}</Warning>{/if}
  {:else}
    <Field title="Image">
      {#snippet children(control)}<input {...control} required bind:value={image} placeholder="nginx:1.29" />{/snippet}
    </Field>
    <NodeField bind:value={on} any="all nodes" />
    <label class="choice"><input type="checkbox" bind:checked={isPrivate} /> Log in to the registry for this pull</label>
    {#if isPrivate}<LoginFields bind:username bind:password />{/if}
  {/if}
  {#if parts.size > 0}
    <ul aria-label="Progress">
      {#each parts as [id, { status, progressDetail }] (id)}
        {const { current = 0, total = 0 } = $derived(progressDetail ?? {})}
        <li>
          <code>{id}</code>
          <span class="soft">{status}{total > 0 ? ` ${bytes(total)}` : ''}</span>
          {#if total > 0}<progress aria-label={id} value={current} max={total}></progress>{/if}
        </li>
      {/each}
    </ul>
  {/if}
</FormDialog>

<style>
  ul {
    padding: 0;
    margin: 0;
    list-style: none;
  }

  li {
    display: grid;
    grid-template-columns: 7.5rem minmax(0, 1fr) auto;
    gap: var(--space-2);
    align-items: baseline;
  }

  progress {
    width: min(8rem, 18vw);
    accent-color: var(--accent);
  }
</style>
