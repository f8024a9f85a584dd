<script lang="ts">
  import { untrack } from 'svelte';
  import { node } from '../api/node.svelte';
  import { nodes } from '../data/nodes.svelte';
  import { copy } from '../shared/copy';
  import Dialog from '../shared/Dialog.svelte';
  import { bytes } from '../shared/format';
  import { notices } from '../shared/notices.svelte';
  import { describeNode } from '../shared/state';
  import MoveWarnings from './MoveWarnings.svelte';
  import { moves } from './moves.svelte';
  import { commandFor, orderFor } from './order';
  import { duration } from './texts';
  import type { Preview, Subject } from './types';

  let { subject }: { subject: Subject } = $props();

  const { kind, name, hosts } = untrack(() => subject);

  let from = $state(hosts[0] ?? '');
  let to = $state('');
  let leave = $state('');
  let attempts = $state(0);
  let preview = $state.raw<Preview>();
  let refusal = $state('');
  let isStarting = $state(false);
  let outcome: HTMLElement;

  const order = $derived(orderFor({ kind, name, hosts }, from, to === from ? '' : to, leave));
  /** The move goes to the host of the preview, also if the cluster would now choose another one. */
  const checked = $derived(preview ? { ...order, to: preview.to } : order);

  $effect(() => {
    void [attempts, node.returns];
    const leaving = new AbortController();
    preview = undefined;
    refusal = '';
    node.json<Preview>('/cluster/moves?preview=true', { method: 'POST', body: order, signal: leaving.signal }).then(
      (answer) => leaving.signal.aborted || (preview = answer),
      (failure: Error) => leaving.signal.aborted || (refusal = failure.message),
    );
    return () => leaving.abort();
  });

  function check(): void {
    attempts++;
    outcome.focus();
  }

  async function start(): Promise<void> {
    isStarting = true;
    outcome.focus();
    try {
      await moves.start(checked);
    } catch (failure) {
      refusal = (failure as Error).message;
      if (moves.question?.name !== name) {
        notices.fail(`Move ${name}: ${refusal}`);
      }
    }
    isStarting = false;
  }
</script>

<Dialog title="Move the {kind} {name}?" cancel={isStarting ? 'Close' : 'Cancel'} onclose={() => (moves.question = undefined)}>
  <div class="bar">
    {#if hosts.length > 1}
      <label>From <select bind:value={from} disabled={isStarting} onchange={() => (to = '')}>{#each hosts as host (host)}<option>{host}</option>{/each}</select></label>
    {:else}
      <span>From <strong>{from}</strong></span>
    {/if}
    <label>
      to
      <select aria-label="to the host" bind:value={to} disabled={isStarting}>
        <option value="">the cluster’s choice</option>
        {#each nodes.all.filter(({ dockerInstance }) => dockerInstance !== from) as other (other.dockerInstance)}
          {const { text, tone } = $derived(describeNode(other))}
          <option value={other.dockerInstance} disabled={tone !== 'good'}>{other.dockerInstance}{tone === 'good' ? '' : ` (${text})`}</option>
        {/each}
      </select>
    </label>
  </div>
  <div class="outcome" role="status" tabindex="-1" bind:this={outcome}>
    {#if isStarting}
      <p>{from} begins the move …</p>
    {:else if refusal}
      <p class="bad">{refusal}</p>
    {:else if !preview}
      <p class="soft">{from} measures the data …</p>
    {:else}
      <p>
        <strong>{preview.to} gets {bytes(preview.bytes)} of data.</strong>
        {#if preview.containers.some(({ running }) => running)}
          {name} runs during the copy, and is then unavailable for about {duration(preview.awaySeconds)}.
        {:else}
          No container has to stop.
        {/if}
      </p>
      <MoveWarnings warnings={preview.warnings} />
    {/if}
  </div>
  {#if preview && !refusal}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <ul class="panel" tabindex="0" aria-label="Parts">
      {#each preview.containers as part, i (i)}<li><span>{part.name} <span class="soft">container</span></span> <span>{part.running ? 'running' : 'stopped'}</span></li>{/each}
      {#each preview.volumes as part, i (i)}<li><span>{part.name} <span class="soft">volume</span></span> <span>{bytes(part.bytes)}</span></li>{/each}
      {#each preview.folders as part, i (i)}<li><span>{part.path} <span class="soft">folder</span></span> <span>{bytes(part.bytes)}</span></li>{/each}
      {#each preview.staying as part, i (i)}<li><span>{part.name} <span class="soft">{part.reason}</span></span> <span class="warn">stays</span></li>{/each}
    </ul>
  {/if}
  {#if kind !== 'volume'}
    <details>
      <summary>Leave folders of the host behind</summary>
      <label>
        The move does not copy these paths (one on each line)
        <textarea class="mono" rows="2" spellcheck="false" autocapitalize="off" disabled={isStarting} onchange={(event) => (leave = event.currentTarget.value)}></textarea>
      </label>
    </details>
  {/if}
  {#snippet buttons()}
    <button onclick={() => copy(commandFor(checked))}>Copy as command</button>
    {#if refusal}
      <button onclick={check}>Check again</button>
    {:else}
      <button class="main" disabled={!preview || isStarting} onclick={start}>Move{preview ? ` to ${preview.to}` : ''}</button>
    {/if}
  {/snippet}
</Dialog>

<style>
  .outcome {
    overflow-wrap: anywhere;
    outline: none;
  }

  select {
    max-width: 13rem;
  }

  p {
    margin: 0.75rem 0;
  }

  ul {
    max-height: 30dvh;
    padding: 0.25rem 0.6rem;
    margin: 0 0 0.5rem;
    overflow: auto;
  }

  li {
    display: flex;
    gap: 0.75rem;
    justify-content: space-between;
    padding: 0.15rem 0;
    overflow-wrap: anywhere;
  }

  li > :last-child {
    white-space: nowrap;
  }

  summary {
    padding: 0.25rem 0;
    cursor: pointer;
  }

  textarea {
    display: block;
    width: 100%;
    resize: vertical;
  }
</style>
