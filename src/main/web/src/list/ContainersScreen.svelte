<script module lang="ts">
  /** The state of the list, for people who come back from another screen. */
  const kept: { closed: ReadonlySet<string>; selection: ReadonlySet<string>; top: number } = { closed: new Set(), selection: new Set(), top: 0 };
</script>

<script lang="ts">
  import { untrack } from 'svelte';
  import { node } from '../api/node.svelte';
  import { containers } from '../data/containers.svelte';
  import { Arrangement, group, list, type SortKey } from '../data/arrange';
  import { keyOf } from '../data/key';
  import { stats } from '../data/stats.svelte';
  import { Search } from '../data/search';
  import { clock } from '../shared/clock.svelte';
  import { number } from '../shared/format';
  import { route } from '../shared/route.svelte';
  import UpdatesButton from '../updates/UpdatesButton.svelte';
  import ContainerGrid from './ContainerGrid.svelte';
  import { screenOf } from './links';
  import NodeStrip from './NodeStrip.svelte';
  import NothingYet from './NothingYet.svelte';
  import Problems from './Problems.svelte';
  import SearchBox from './SearchBox.svelte';
  import SelectionBar from './SelectionBar.svelte';

  const arrangement = new Arrangement();

  let grid: ContainerGrid | undefined = $state();
  let closed = $state.raw(kept.closed);
  let selection = $state.raw(kept.selection);

  const query = $derived(route.query.get('q') ?? '');
  const grouping = $derived(route.query.get('group') ?? 'project');
  const sort = $derived.by(() => {
    const text = route.query.get('sort') ?? 'name';
    return { key: text.replace('-', '') as SortKey, isReverse: text.startsWith('-') };
  });
  const isMeasured = $derived(sort.key === 'cpu' || sort.key === 'memory');
  const found = $derived.by(() => {
    void containers.version;
    void (isMeasured && stats.version);
    return [...arrangement.arrange(containers.all(), new Search(query), sort, (id) => stats.get(id))];
  });
  const items = $derived(grouping === 'project' ? group(found, closed) : list(found));
  const selected = $derived(selection.size > 0 ? found.filter((container) => selection.has(keyOf(container))) : []);

  /** The page deselects the containers that a search or a closed group hides. */
  $effect(() => {
    void [query, grouping, closed];
    untrack(() => {
      if (selection.size > 0 && containers.isLoaded) {
        const seen = new Set(items.map(({ key }) => key));
        selection = new Set([...selection].filter((id) => seen.has(id)));
      }
    });
  });

  $effect(() => {
    kept.closed = closed;
    kept.selection = selection;
  });

  /** For screen readers, which should not hear each change. */
  const told = $derived.by(() => {
    void [clock.now, query];
    return untrack(() => `${number(found.length)} containers are shown`);
  });

  $effect(() => containers.search(query));

  $effect(() => stats.watch());

  function search(q: string): void {
    route.set({ q });
  }

  function open(): void {
    const only = found.length === 1 ? found[0] : undefined;
    if (only) {
      route.go(screenOf(only));
    } else {
      grid?.focus();
    }
  }

  function toggle(name: string): void {
    closed = closed.has(name) ? new Set([...closed].filter((other) => other !== name)) : new Set([...closed, name]);
  }

</script>

<svelte:head><title>{query ? `${query} · ` : ''}Containers · DockerMod</title></svelte:head>

<h1 class="unseen">Containers</h1>
<NodeStrip />
<Problems />
<div class="bar tools">
  <SearchBox value={query} onchange={search} onenter={open} ondown={() => grid?.focus()} />
  <span class="unseen" role="status">{told}</span>
  <span class="count">
    {#if containers.isRemote}
      {number(found.length)}{found.length >= 1000 ? ', the first,' : ''} of {number(containers.total)}
    {:else}
      {number(found.length)} of {number(containers.total)}
    {/if}
  </span>
  <label>
    <span class="wide">Group:</span>
    <select aria-label="Group" value={grouping} onchange={(event) => route.set({ group: event.currentTarget.value === 'project' ? '' : 'none' })}>
      <option value="project">by project</option>
      <option value="none">none</option>
    </select>
  </label>
  <UpdatesButton />
  {#if node.may('create')}<a class="button main" href="/ui/create">+ New</a>{/if}
</div>

{#if !containers.isLoaded && items.length === 0}
  <div class="loading" aria-hidden="true"></div>
{:else if containers.total === 0}
  <NothingYet />
{:else if items.length === 0}
  <div class="sheet">
    <p>None of the {number(containers.total)} containers matches “{query}”.</p>
    <p class="bar">
      {#each new Set(query.split(/\s+/).filter(Boolean)) as word (word)}
        <button onclick={() => search(query.split(/\s+/).filter((other) => other !== word).join(' '))}>Without {word}</button>
      {/each}
      <button onclick={() => search('')}>Show all</button>
    </p>
  </div>
{:else}
  <ContainerGrid
    bind:this={grid}
    {items}
    {closed}
    {selection}
    {sort}
    top={kept.top}
    onscroll={(top) => (kept.top = top)}
    onsort={(key) => route.set({ sort: sort.key === key && !sort.isReverse ? `-${key}` : key === 'name' ? '' : key })}
    ontoggle={toggle}
    onselect={(next) => (selection = next)}
  />
{/if}
{#if selected.length > 0}
  <SelectionBar {selected} onclear={() => (selection = new Set())} />
{/if}

<style>
  .tools {
    padding: 0.75rem 1rem;
  }

  .count {
    color: var(--soft);
    white-space: nowrap;
  }

  .loading {
    flex: 1;
    margin: 0 1rem;
    background: repeating-linear-gradient(var(--panel) 0 35px, var(--line) 35px 36px);
    opacity: 0.6;
    animation: appear 0.3s 0.3s backwards;
  }

  @keyframes appear {
    from {
      opacity: 0;
    }
  }

  @media (width < 34rem) {
    .tools {
      padding: 0.5rem;
    }

    .wide {
      display: none;
    }
  }
</style>
