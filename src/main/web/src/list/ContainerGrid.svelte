<script module lang="ts">
  /** The row of the last command by the keyboard. People who come back from another screen go on there. */
  let left = '';
</script>

<script lang="ts">
  import { node } from '../api/node.svelte';
  import { projectOf } from '../compose/link';
  import { isDescending, type Item, type Sort, type SortKey } from '../data/arrange';
  import { keyOf } from '../data/key';
  import { nodes } from '../data/nodes.svelte';
  import { stats } from '../data/stats.svelte';
  import Keys from './Keys.svelte';
  import VirtualRows from '../shared/VirtualRows.svelte';
  import { route } from '../shared/route.svelte';
  import { actions } from './actions.svelte';
  import ContainerRow from './ContainerRow.svelte';
  import GroupRow from './GroupRow.svelte';
  import { editorOf, screenOf } from './links';

  interface Props {
    items: Item[];
    closed: ReadonlySet<string>;
    selection: ReadonlySet<string>;
    sort: Sort;
    /** The scroll position at the beginning, in pixels. */
    top: number;
    onscroll: (top: number) => void;
    onsort: (key: SortKey) => void;
    ontoggle: (group: string) => void;
    onselect: (selection: ReadonlySet<string>) => void;
  }

  let { items, closed, selection, sort, top, onscroll, onsort, ontoggle, onselect }: Props = $props();

  const COLUMNS: { key: SortKey; title: string; name: string }[] = [
    { key: 'name', title: 'Name', name: 'name' },
    { key: 'node', title: 'Node', name: 'node' },
    { key: 'image', title: 'Image', name: 'image' },
    { key: 'state', title: 'State', name: 'state' },
    { key: 'cpu', title: 'CPU', name: 'number' },
    { key: 'memory', title: 'Memory', name: 'number' },
    { key: 'created', title: 'Age', name: 'age' },
  ];

  const MOST_MEASURED = 100;

  let grid: HTMLElement;
  let rows: VirtualRows<Item>;
  let width = $state(1200);
  let active = $state(left);
  let anchor = '';
  let showsKeys = $state(false);

  const isNarrow = $derived(width < 720);
  const containers = $derived(items.flatMap((item) => (item.kind === 'container' ? [item.container] : [])));
  const selectable = $derived(containers.filter(({ dockerInstance }) => nodes.isUp(dockerInstance)));
  const canMeasureAll = $derived(containers.length <= MOST_MEASURED);
  const isAll = $derived(selectable.length > 0 && selectable.every((container) => selection.has(keyOf(container))));
  const activeIndex = $derived(items.findIndex(({ key }) => key === active));

  let lastIndex = 0;

  /** When the active row goes, the next one takes its place. */
  $effect(() => {
    if (!active || activeIndex >= 0) {
      lastIndex = Math.max(activeIndex, 0);
      return;
    }
    active = items[Math.min(lastIndex, items.length - 1)]?.key ?? '';
    if (document.activeElement === document.body) {
      grid.focus({ preventScroll: true });
    }
  });

  $effect(() => {
    if (left && document.activeElement === document.body) {
      grid.focus({ preventScroll: true });
    }
  });

  $effect(() => () => stats.look([]));

  export function focus(): void {
    active ||= items[0]?.key ?? '';
    grid.focus();
  }

  function activate(index: number): void {
    const item = items[Math.max(0, Math.min(index, items.length - 1))];
    if (item) {
      active = item.key;
      rows.show(items.indexOf(item));
    }
  }

  /** Selects or deselects one container, or with Shift all between it and the last one. */
  function select(id: string, isRange: boolean): void {
    const next = new Set(selection);
    const from = containers.findIndex((container) => keyOf(container) === anchor);
    const to = containers.findIndex((container) => keyOf(container) === id);
    if (isRange && from >= 0) {
      const range = containers.slice(Math.min(from, to), Math.max(from, to) + 1);
      range.filter(({ dockerInstance }) => nodes.isUp(dockerInstance)).forEach((container) => next.add(keyOf(container)));
    } else if (!next.delete(id)) {
      next.add(id);
    }
    anchor = id;
    onselect(next);
  }

  /** A container of a project changes through its compose file. */
  function edit(item: Item): void {
    const container = item.kind === 'container' ? item.container : item.members[0]!;
    const address = projectOf(container) || (item.kind === 'container' && editorOf(container));
    if (address && node.may('create')) {
      left = item.key;
      route.go(address);
    }
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.target !== grid || event.ctrlKey || event.metaKey || event.altKey) {
      return;
    }
    const item = items[activeIndex];
    const container = item?.kind === 'container' ? item.container : undefined;
    const steps: Record<string, number> = {
      ArrowDown: activeIndex + 1,
      ArrowUp: activeIndex - 1,
      PageDown: activeIndex + rows.pageSize(),
      PageUp: activeIndex - rows.pageSize(),
      Home: 0,
      End: items.length - 1,
    };
    const step = steps[event.key];
    if (step !== undefined) {
      activate(step);
      const next = items[Math.max(0, Math.min(step, items.length - 1))];
      if (event.shiftKey && next?.kind === 'container') {
        anchor ||= container ? keyOf(container) : '';
        select(keyOf(next.container), true);
      }
    } else if (event.key === '?') {
      showsKeys = true;
    } else if (item && event.key === 'e') {
      edit(item);
    } else if (item?.kind === 'group' && (event.key === 'Enter' || event.key === ' ')) {
      ontoggle(item.name);
    } else if (container) {
      const screen = screenOf(container);
      const deeds: Record<string, () => void> = {
        Enter: () => route.go(screen),
        l: () => route.go(`${screen}?tab=logs`),
        t: () => route.go(`${screen}?tab=terminal`),
        r: () => actions.begin('restart', [container], { asks: true }),
        x: () => nodes.isUp(container.dockerInstance) && select(keyOf(container), false),
        ' ': () => nodes.isUp(container.dockerInstance) && select(keyOf(container), false),
      };
      const deed = deeds[event.key];
      if (!deed) {
        return;
      }
      left = item!.key;
      deed();
    } else {
      return;
    }
    event.preventDefault();
  }

  /** The nodes measure the rows in sight. Only a short list can be sorted by its load. */
  function measure(visible: Item[]): void {
    const wanted = canMeasureAll ? containers : visible.flatMap((item) => (item.kind === 'container' ? [item.container] : []));
    stats.look(wanted.filter(({ state }) => state === 'running').map(keyOf));
  }
</script>

<div
  bind:this={grid}
  bind:clientWidth={width}
  class="grid"
  class:narrow={isNarrow}
  role="grid"
  tabindex="0"
  aria-label="Containers. Press ? for the keys."
  aria-rowcount={items.length + 1}
  aria-multiselectable="true"
  aria-activedescendant={activeIndex >= 0 ? `row-${active}` : undefined}
  {onkeydown}
  onfocus={(event) => event.target === grid && activeIndex < 0 && activate(0)}
>
  <div role="row" aria-rowindex="1" class="row head">
    <div role="columnheader" class="check">
      <input
        type="checkbox"
        aria-label="Select all {containers.length}"
        checked={isAll}
        onchange={() => onselect(isAll ? new Set() : new Set(selectable.map(keyOf)))}
      />
    </div>
    {#each COLUMNS as { key, title, name } (key)}
      {@const isOff = (key === 'cpu' || key === 'memory') && !canMeasureAll}
      <div role="columnheader" class={name} aria-sort={sort.key !== key ? undefined : isDescending(sort) ? 'descending' : 'ascending'}>
        <button class="plain" disabled={isOff} title={isOff ? `To sort by this, narrow the list to ${MOST_MEASURED} containers` : undefined} onclick={() => onsort(key)}>
          {title}{#if sort.key === key}<span aria-hidden="true">{isDescending(sort) ? ' ▼' : ' ▲'}</span>{/if}
        </button>
      </div>
    {/each}
    <div role="columnheader" class="buttons"><span class="unseen">Actions</span></div>
  </div>
  <VirtualRows bind:this={rows} {items} height={isNarrow ? 60 : 36} onvisible={measure} {top} {onscroll}>
    {#snippet row(item, index)}
      <!-- svelte-ignore a11y_click_events_have_key_events, a11y_interactive_supports_focus -->
      <div
        role="row"
        id="row-{item.key}"
        aria-rowindex={index + 2}
        aria-selected={item.kind === 'container' ? selection.has(item.key) : undefined}
        class="row {item.kind}"
        class:active={item.key === active}
        class:away={item.kind === 'container' && !nodes.isUp(item.container.dockerInstance)}
        onclick={() => ((active = item.key), (left = ''))}
      >
        {#if item.kind === 'container'}
          <ContainerRow
            container={item.container}
            isSelected={selection.has(item.key)}
            onselect={(isRange) => select(item.key, isRange)}
          />
        {:else}
          <GroupRow name={item.name} members={item.members} isOpen={!closed.has(item.name)} isActive={item.key === active} ontoggle={() => ontoggle(item.name)} />
        {/if}
      </div>
    {/snippet}
  </VirtualRows>
</div>
{#if showsKeys}<Keys onclose={() => (showsKeys = false)} />{/if}

<style>
  .grid {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 16rem;
    background: var(--panel);
    border-top: 1px solid var(--line);
  }

  .grid:focus-visible {
    outline: none;
  }

  .row {
    display: grid;
    grid-template-columns:
      2.2rem minmax(8rem, 2.2fr) minmax(4rem, 0.9fr) minmax(6rem, 1.7fr) minmax(8.5rem, 1.2fr)
      4.6rem 5rem 4.6rem 9rem;
    gap: 0.6rem;
    align-items: center;
    height: 36px;
    padding: 0 1rem 0 0.5rem;
    border-bottom: 1px solid var(--line);
  }

  .container:hover {
    background: var(--hover);
  }

  .row[aria-selected='true'] {
    background: var(--chosen);
  }

  .grid:focus-visible .active {
    box-shadow: inset 0 0 0 2px var(--accent);
  }

  .away {
    color: var(--soft);
  }

  .group {
    background: var(--page);
  }

  .head {
    flex: none;
    color: var(--soft);
    background: var(--panel);
  }

  .head button {
    padding: 0;
    font-weight: 600;
  }

  .head .check {
    display: flex;
    justify-content: center;
  }

  .head .number,
  .head .age {
    text-align: right;
  }

  .narrow .row {
    grid-template: 'check name state buttons' 1.6rem 'check about about buttons' 1.5rem / 2.2rem minmax(0, 1fr) auto auto;
    gap: 0 0.5rem;
    align-content: center;
    height: 60px;
    padding-right: 0.25rem;
  }

  .narrow .row.head {
    display: none;
  }

  .narrow .container > :global(.check) {
    grid-area: check;
  }

  .narrow .container > :global(.name) {
    grid-area: name;
  }

  .narrow .container > :global(.state) {
    grid-area: state;
  }

  .narrow .container > :global(.buttons) {
    grid-area: buttons;
  }

  .narrow .container > :global(.node) {
    grid-area: about;
  }

  .narrow .container > :global(.image) {
    grid-area: about;
    margin-left: 6rem;
  }

  .narrow .container > :global(.number),
  .narrow .container > :global(.age),
  .narrow .container > :global(.buttons .button) {
    display: none;
  }

  .narrow .container > :global(.node) {
    max-width: 5.5rem;
  }
</style>
