<script lang="ts">
  import { onMount } from 'svelte';
  import { SvelteSet } from 'svelte/reactivity';
  import { node } from '../api/node.svelte';
  import { nodes } from '../data/nodes.svelte';
  import Dialog from '../shared/Dialog.svelte';
  import { bytes, count, number } from '../shared/format';
  import { notices } from '../shared/notices.svelte';
  import { type Inventory, remove } from './inventory.svelte';
  import { KINDS, type Row } from './kinds';
  import { freedBy } from './use';

  interface Props {
    inventory: Inventory;
    /** Whether the search of the screen finds a row; undefined without a search. */
    matches: ((row: Row) => boolean) | undefined;
    onclose: () => void;
  }

  let { inventory, matches, onclose }: Props = $props();

  /** The dialog deletes only the rows that it shows. */
  const MOST = 1000;

  const ticked = new SvelteSet<string>();

  let isReady = $state(false);
  let work = $state<{ total: number; deleted: number; failures: string[]; skipped: number; isOver: boolean }>();
  let isOpen = true;

  const { noun, loss } = $derived(KINDS[inventory.kind]);
  const unused = $derived(matches ? inventory.unused.filter(matches) : inventory.unused);
  const offered = $derived(unused.slice(0, MOST));
  const named = $derived(offered.filter(({ isPrecious }) => isPrecious));
  const chosen = $derived(offered.filter(({ id }) => ticked.has(id)));
  const unmeasured = $derived(chosen.filter(({ size }) => size === undefined).length);

  onMount(() => {
    void inventory.measure();
    void inventory.load().then(() => {
      tick(offered.filter(({ isPrecious }) => !isPrecious), true);
      isReady = true;
    });
    return () => (isOpen = false);
  });

  function tick(rows: Row[], isTicked: boolean): void {
    rows.forEach(({ id }) => (isTicked ? ticked.add(id) : ticked.delete(id)));
  }

  async function removeChosen(): Promise<void> {
    const [rows, from] = [chosen, inventory];
    work = { total: rows.length, deleted: 0, failures: [], skipped: 0, isOver: false };
    // a daemon would delete the network of a stopped container, or a tag that has moved to another image
    await from.load();
    if (from.doubt) {
      work = undefined;
      return;
    }
    const stillUnused = new Set(from.unused.map(({ id }) => id));
    for (const row of rows) {
      if (!isOpen || node.brokenSince !== undefined) {
        break;
      }
      if (!row.nodes.some((name) => nodes.isUp(name))) {
        work.skipped++;
        continue;
      }
      const reason = stillUnused.has(row.id) ? await remove(row) : 'A container uses it now, or it has changed.';
      if (reason) {
        work.failures.push(`${row.name}: ${reason}`);
      } else {
        work.deleted++;
      }
    }
    work.isOver = true;
    if (work.deleted === work.total || !isOpen) {
      notices.say(`${number(work.deleted)} of ${count(work.total, KINDS[from.kind].noun)} removed`);
      if (isOpen) {
        onclose();
      }
    }
    await from.load();
  }
</script>

<svelte:window onbeforeunload={(event) => void (work && !work.isOver && event.preventDefault())} />

<Dialog title="Remove unused {inventory.kind}?" {onclose} cancel={work ? (work.isOver ? 'Close' : 'Stop') : 'Cancel'}>
  {#if work}
    <!-- the button that had the focus is gone -->
    <p role="status" tabindex="-1" {@attach (text) => text.focus()}>{number(work.deleted)} of {count(work.total, noun)} removed{work.isOver ? '.' : ' …'}</p>
    {#if work.skipped > 0}<p class="warn">The web UI left out {count(work.skipped, noun)} on nodes that do not answer. Repeat this when they are back.</p>{/if}
    {#each work.failures as failure, i (i)}<p class="bad">{failure}</p>{/each}
  {:else if !isReady}
    <p class="soft">Loading …</p>
  {:else if inventory.doubt}
    <p class="warn" role="alert" tabindex="-1" {@attach (text) => text.focus()}>The web UI removes nothing, because it cannot tell which {inventory.kind} are unused. A list is missing: {inventory.doubt}</p>
    <p>Wait until all nodes answer, or remove single {inventory.kind} in the list.</p>
  {:else if offered.length === 0}
    <p>There are no unused {inventory.kind}{matches ? ' that match your search' : ''}.</p>
  {:else}
    <p>No container, running or stopped, uses these {inventory.kind}{matches ? ' that match your search' : ''}. {loss}</p>
    <ul class="panel">
      {#each offered as row (row.id)}
        <li>
          <label>
            <input type="checkbox" bind:checked={() => ticked.has(row.id), (isTicked) => tick([row], isTicked)} />
            <span class="name">{row.name} <span class="soft">on {row.nodes.join(', ')}</span></span>
            {#if row.size !== undefined}<span>{bytes(row.size)}</span>{/if}
          </label>
        </li>
      {/each}
    </ul>
    {#if unused.length > MOST}<p class="soft">These are the first {number(MOST)} of {number(unused.length)}. Repeat this for the others.</p>{/if}
    {#if named.length > 0}
      <label>
        <input type="checkbox" bind:checked={() => named.every(({ id }) => ticked.has(id)), (isTicked) => tick(named, isTicked)} />
        Also choose the {count(named.length, noun)} with a name
      </label>
    {/if}
    {#if inventory.kind !== 'networks'}
      <p role="status">
        <strong>This frees about {bytes(freedBy(chosen, inventory.rows))}.</strong>
        {#if inventory.kind === 'images'}Layers that images share do not count.{/if}
        {#if unmeasured > 0}The size of {count(unmeasured, noun)} is not known{inventory.isMeasuring ? ' yet' : ''}.{/if}
      </p>
    {/if}
  {/if}
  {#snippet buttons()}
    {#if isReady && !work && offered.length > 0}
      <button class="danger" disabled={chosen.length === 0} onclick={removeChosen}>Remove {count(chosen.length, noun)}</button>
    {/if}
  {/snippet}
</Dialog>

<style>
  ul {
    max-height: 40dvh;
    padding: 0;
    overflow: auto;
    list-style: none;
  }

  label {
    display: flex;
    gap: 0.6rem;
    align-items: center;
    padding: 0.35rem 0.6rem;
  }

  p,
  .name {
    flex: 1;
    overflow-wrap: anywhere;
  }
</style>
