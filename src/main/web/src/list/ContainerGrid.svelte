<script module lang="ts">
  /** The row of the last command by the keyboard. People who come back from another screen go on there. */
  let left = '';
</script>

<script lang="ts">
  import ArrowDown from '@lucide/svelte/icons/arrow-down';
  import ArrowUp from '@lucide/svelte/icons/arrow-up';
  import { node } from '../api/node.svelte';
  import { isDescending, type Item, type Sort, type SortKey } from '../data/arrange';
  import { keyOf } from '../data/key';
  import { nodes } from '../data/nodes.svelte';
  import { ports } from '../data/ports.svelte';
  import { stats } from '../data/stats.svelte';
  import Keys from './Keys.svelte';
  import VirtualRows from '../shared/VirtualRows.svelte';
  import { route } from '../shared/route.svelte';
  import { actions } from './actions.svelte';
  import ContainerRow from './ContainerRow.svelte';
  import GroupRow from './GroupRow.svelte';
  import { composeFileOf, editorOf, screenOf } from './links';
  import './rows.css';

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

  /** A column without a key cannot be sorted. */
  const COLUMNS: { key?: SortKey; title: string }[] = [
    { key: 'name', title: 'Name' },
    { key: 'state', title: 'Status' },
    { key: 'node', title: 'Node' },
    { key: 'image', title: 'Image' },
    { title: 'Ports' },
    { key: 'owner', title: 'Owner' },
    { key: 'cpu', title: 'CPU' },
    { key: 'memory', title: 'Memory' },
    { key: 'created', title: 'Age' },
  ];

  const MOST_MEASURED = 100;

  let grid: HTMLElement;
  let rows: VirtualRows<Item>;
  let width = $state(1200);
  let active = $state(left);
  let anchor = '';
  let showsKeys = $state(false);

  const isNarrow = $derived(width < 760);
  const containers = $derived(items.flatMap((item) => (item.kind === 'container' ? [item.container] : [])));
  const selectable = $derived(containers.filter(({ dockerInstance }) => nodes.isUp(dockerInstance)));
  const hasOwner = $derived(containers.some(({ owner }) => owner));
  const columns = $derived(COLUMNS.filter(({ key }) => key !== 'owner' || hasOwner));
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

  $effect(() => () => (stats.look([]), ports.look([])));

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
    const address = composeFileOf(container) || (item.kind === 'container' && editorOf(container));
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
    const inSight = visible.flatMap((item) => (item.kind === 'container' ? [item.container] : []));
    stats.look((canMeasureAll ? containers : inSight).filter(({ state }) => state === 'running').map(keyOf));
    ports.look(inSight.filter(({ state, dockerInstance }) => state === 'running' && nodes.isUp(dockerInstance)));
  }
</script>

<div
  bind:this={grid}
  bind:clientWidth={width}
  class={['container-list panel', { medium: width < 1120, watching: !node.may('change'), narrow: isNarrow }]}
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
    {#each columns as { key, title } (title)}
      {const isOff = $derived((key === 'cpu' || key === 'memory') && !canMeasureAll)}
      <div role="columnheader" class={title.toLowerCase()} aria-sort={sort.key !== key ? undefined : isDescending(sort) ? 'descending' : 'ascending'}>
        {#if key}
          <button class="plain" disabled={isOff} title={isOff ? `To sort by this, narrow the list to ${MOST_MEASURED} containers` : undefined} onclick={() => onsort(key)}>
            {title}{#if sort.key === key}{#if isDescending(sort)}<ArrowDown />{:else}<ArrowUp />{/if}{/if}
          </button>
        {:else}
          {title}
        {/if}
      </div>
    {/each}
    <div role="columnheader" class="buttons"><span class="unseen">Actions</span></div>
  </div>
  <VirtualRows bind:this={rows} {items} height={isNarrow ? 60 : 38} onvisible={measure} {top} {onscroll}>
    {#snippet row(item, index)}
      <!-- svelte-ignore a11y_click_events_have_key_events, a11y_interactive_supports_focus -->
      <div
        role="row"
        id="row-{item.key}"
        aria-rowindex={index + 2}
        aria-selected={item.kind === 'container' ? selection.has(item.key) : undefined}
        class={['row', item.kind, { active: item.key === active, away: item.kind === 'container' && !nodes.isUp(item.container.dockerInstance) }]}
        onclick={() => ((active = item.key), (left = ''))}
      >
        {#if item.kind === 'container'}
          <ContainerRow
            container={item.container}
            {hasOwner}
            isSelected={selection.has(item.key)}
            onselect={(isRange) => select(item.key, isRange)}
          />
        {:else}
          <GroupRow name={item.name} members={item.members} columns={columns.length + 2} isOpen={!closed.has(item.name)} isActive={item.key === active} ontoggle={() => ontoggle(item.name)} />
        {/if}
      </div>
    {/snippet}
  </VirtualRows>
</div>
{#if showsKeys}<Keys onclose={() => (showsKeys = false)} />{/if}
