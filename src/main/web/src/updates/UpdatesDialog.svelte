<script lang="ts">
  import { onMount } from 'svelte';
  import { node } from '../api/node.svelte';
  import { actions, commandFor } from '../list/actions.svelte';
  import { copy } from '../shared/copy';
  import Dialog from '../shared/Dialog.svelte';
  import { count } from '../shared/format';
  import { containersOf, namesOf, restOf, type ImageVersions } from './versions';

  /** Hundreds of tags take minutes. */
  const PATIENCE = 300_000;

  let { onclose }: { onclose: () => void } = $props();

  const leaving = new AbortController();

  let status: HTMLElement;
  let result = $state.raw<ImageVersions>();
  let failure = $state('');
  let ticked = $state<number[]>([]);

  const outdated = $derived(result?.images.filter(({ status }) => status === 'outdated') ?? []);
  const unknown = $derived(result?.images.filter(({ status }) => status === 'unknown') ?? []);
  const chosen = $derived(containersOf(outdated.filter((_, place) => ticked.includes(place))));
  const isBusy = $derived(actions.work !== undefined && !actions.work.isOver);

  async function check(): Promise<void> {
    failure = '';
    try {
      result = await node.json<ImageVersions>('/cluster/updates', { patience: PATIENCE, signal: leaving.signal });
      ticked = outdated.flatMap((version, place) => (version.failure === undefined ? [place] : []));
    } catch (reason) {
      failure = `The check did not end: ${(reason as Error).message}`;
    }
  }

  function update(): void {
    void actions.run('update', chosen);
    onclose();
  }

  onMount(() => {
    void check();
    return () => leaving.abort();
  });
</script>

<Dialog title="Newer images" cancel="Close" {onclose}>
  <p role="status" class={{ warn: failure }} tabindex="-1" bind:this={status}>
    {#if failure}
      {failure}
    {:else if !result}
      The node asks the registries …
    {:else if outdated.length > 0}
      {count(outdated.length, 'image')} {outdated.length === 1 ? 'has' : 'have'} a newer version. The containers get it one after the other. If a new
      one does not run, the old one comes back.
    {:else}
      The node found no newer image for a running container.
    {/if}
  </p>
  {#if result}
    <div class="images">
      {#each outdated as version, place}
        <label>
          <input type="checkbox" bind:checked={() => ticked.includes(place), (isOn) => (ticked = isOn ? [...ticked, place] : ticked.filter((other) => other !== place))} />
          <span>
            <strong>{version.image}</strong><br /><span class="soft">{namesOf(version)}</span>
            {#if version.failure}<br /><span class="warn">{version.failure}</span>{/if}
          </span>
        </label>
      {/each}
    </div>
    {#if unknown.length > 0}
      <details open={unknown.length === 1}>
        <summary class="warn">The node could not check {count(unknown.length, 'image')}</summary>
        {#each unknown as version (version.image)}
          <p><strong>{version.image}</strong> <span class="soft">({namesOf(version)})</span><br />{version.error}</p>
        {/each}
      </details>
    {/if}
    {#each result.errors as error}<p class="warn">Containers can be missing: {error}</p>{/each}
    <p class="soft">{restOf(result.images)}</p>
    {#if isBusy}<p class="warn">Another action is still under way: wait until it has ended.</p>{/if}
  {/if}
  {#snippet buttons()}
    {#if failure}
      <button class="main" onclick={() => (status.focus(), check())}>Try again</button>
    {:else if outdated.length > 0}
      <button disabled={chosen.length === 0} onclick={() => copy(commandFor('update', chosen))}>Copy as command</button>
      <button class="main" disabled={chosen.length === 0 || isBusy} onclick={update}>Update {count(chosen.length, 'container')}</button>
    {/if}
  {/snippet}
</Dialog>

<style>
  p,
  label,
  summary {
    margin: 0 0 0.6rem;
    overflow-wrap: anywhere;
  }

  .images {
    max-height: 45dvh;
    overflow: auto;
  }

  label {
    display: flex;
    gap: 0.6rem;
    align-items: center;
    padding-left: 0.25rem;
  }

  input {
    flex: none;
  }
</style>
