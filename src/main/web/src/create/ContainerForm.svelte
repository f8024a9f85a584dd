<script lang="ts">
  import type { Snippet } from 'svelte';
  import { node } from '../api/node.svelte';
  import { nodes } from '../data/nodes.svelte';
  import { type Draft, type Errors, TITLES } from './draft';
  import Field from './Field.svelte';

  interface Props {
    draft: Draft;
    errors: Errors;
    isBusy: boolean;
    /** For a container that exists: its node, and its values. */
    existing?: { on: string; before: Draft };
    onsubmit: () => void;
    /** The outcome and the buttons, beside the fields. */
    children: Snippet;
  }

  let { draft = $bindable(), errors, isBusy, existing, onsubmit, children }: Props = $props();

  const POLICIES: Record<string, string> = { no: 'never', 'on-failure': 'after a failure', 'unless-stopped': 'unless stopped', always: 'always' };

  const LISTS = [
    { field: 'ports', hint: 'host:container, one on each line', example: '8080:80\n127.0.0.1:5353:53/udp' },
    { field: 'variables', hint: 'NAME=value, one on each line', example: '' },
    { field: 'volumes', hint: 'name:/path or /host/path:/path', example: 'data:/var/lib/data\n/srv/site:/site:ro' },
  ] as const;

  let outcome: HTMLElement;
  let templates = $state.raw<{ name: string }[]>([]);
  let networks = $state.raw<{ Name: string; Nodes?: string[] }[]>([]);

  const places = $derived([
    ...nodes.all.map(({ dockerInstance }) => `node==${dockerInstance}`),
    ...new Set(nodes.all.flatMap(({ labels }) => Object.entries(labels ?? {}).map(([key, value]) => `${key}==${value}`))),
  ]);
  const policies = $derived(new Set([existing?.before.restart ?? '', ...Object.keys(POLICIES)]));
  const reachable = $derived(networks.filter(({ Nodes }) => !existing || Nodes?.includes(existing.on)).map(({ Name }) => Name));
  const networkNames = $derived([...new Set([existing?.before.network ?? '', draft.network, ...reachable])].sort());

  const rowsFor = (text: string, least: number) => Math.min(12, Math.max(least, text.split('\n').length + least - 1));
  const unset = (usual: string) => (draft.template ? "the template's" : usual);

  /** The fields and the button become disabled, and would drop the focus. */
  function submit(event: SubmitEvent): void {
    event.preventDefault();
    outcome.focus();
    onsubmit();
  }

  // the form works without these choices
  $effect(() => {
    void node.returns;
    node.json<typeof networks>('/networks').then((answer) => (networks = answer), () => undefined);
    if (!existing) {
      node.json<{ templates: typeof templates }>('/cluster/templates').then((answer) => (templates = answer.templates), () => undefined);
    }
  });
</script>

<form onsubmit={submit}>
  <fieldset class="panel" disabled={isBusy}>
    <legend class="unseen">The container</legend>
    {#if templates.length > 0}
      <Field title="Template">
        {#snippet children(control)}
          <select {...control} bind:value={draft.template}>
            <option value="">none</option>
            {#each templates as { name } (name)}<option value={name}>{name}</option>{/each}
          </select>
        {/snippet}
      </Field>
    {/if}
    <Field title={TITLES.image} error={errors.image}>
      {#snippet children(control)}<input {...control} bind:value={draft.image} placeholder={unset('nginx:1.29')} />{/snippet}
    </Field>
    {#if !existing}
      <div class="row">
        <Field title={TITLES.name} error={errors.name}>
          {#snippet children(control)}<input {...control} bind:value={draft.name} placeholder="web" />{/snippet}
        </Field>
        <Field title={TITLES.instances} error={errors.instances}>
          {#snippet children(control)}<input {...control} type="number" min="1" max="100" bind:value={draft.instances} />{/snippet}
        </Field>
      </div>
    {/if}
    <Field title={TITLES.command} error={errors.command}>
      {#snippet children(control)}<textarea {...control} rows={rowsFor(draft.command, 1)} bind:value={draft.command} placeholder={unset("the image's")}></textarea>{/snippet}
    </Field>
    {#each LISTS as { field, hint, example } (field)}
      <Field title={TITLES[field]} {hint} error={errors[field]}>
        {#snippet children(control)}<textarea {...control} rows={rowsFor(draft[field], 2)} bind:value={draft[field]} placeholder={existing ? '' : example}></textarea>{/snippet}
      </Field>
    {/each}
    <div class="row">
      <Field title={TITLES.restart}>
        {#snippet children(control)}
          <select {...control} bind:value={draft.restart}>
            {#each policies as policy (policy)}<option value={policy}>{POLICIES[policy] ?? (policy || unset('default (never)'))}</option>{/each}
          </select>
        {/snippet}
      </Field>
      <Field title={TITLES.memory} error={errors.memory}>
        {#snippet children(control)}<input {...control} bind:value={draft.memory} placeholder={unset('none, or 512m')} />{/snippet}
      </Field>
    </div>
    <div class="row">
      <Field title={TITLES.network}>
        {#snippet children(control)}
          <select {...control} bind:value={draft.network}>
            {#each networkNames as name (name)}<option value={name}>{name || unset('default')}</option>{/each}
          </select>
        {/snippet}
      </Field>
      {#if !existing}
        <Field title="Must be on">
          {#snippet children(control)}
            <select {...control} bind:value={draft.place}>
              <option value="">any node</option>
              {#each places as place (place)}<option value={place}>{place.replace('==', ' = ')}</option>{/each}
            </select>
          {/snippet}
        </Field>
      {/if}
    </div>
    <details>
      <summary class={{ bad: errors.json }}>More: a create spec of Docker's API, as JSON</summary>
      <Field title={TITLES.json} hint={existing ? 'only the values that change; null removes one' : ''} error={errors.json}>
        {#snippet children(control)}<textarea {...control} rows="6" class="mono" bind:value={draft.json} placeholder={'{"Labels": {"team": "shop"}}'}></textarea>{/snippet}
      </Field>
    </details>
    {#if !existing}<label class="bar"><input type="checkbox" bind:checked={draft.isStarted} /> Start at once</label>{/if}
  </fieldset>
  <section class="panel outcome" aria-label="Outcome" tabindex="-1" bind:this={outcome}>{@render children()}</section>
</form>

<style>
  form {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(24rem, 100%), 1fr));
    gap: 1rem;
    align-items: start;
  }

  .panel {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.7rem;
    min-width: 0;
    padding: 1rem;
    margin: 0;
  }

  .row {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(11rem, 1fr));
    gap: 0.75rem;
  }

  textarea {
    resize: vertical;
  }

  .outcome {
    position: sticky;
    top: 1rem;
    overflow-wrap: anywhere;
  }

  .outcome > :global(p) {
    margin: 0;
  }
</style>
