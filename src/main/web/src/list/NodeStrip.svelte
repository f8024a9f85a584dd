<script lang="ts">
  import ListFilter from '@lucide/svelte/icons/list-filter';
  import { node as asked } from '../api/node.svelte';
  import { containers } from '../data/containers.svelte';
  import { nodes } from '../data/nodes.svelte';
  import { stats } from '../data/stats.svelte';
  import { toggle } from '../data/search';
  import { clock } from '../shared/clock.svelte';
  import { ago, bytes, count, diskSpace, diskUse } from '../shared/format';
  import { route } from '../shared/route.svelte';
  import { describeNode } from '../shared/state';
  import Mark from '../shared/Mark.svelte';
  import Meter from '../shared/Meter.svelte';

  /** More nodes than this fold into one button. Those with trouble come first. */
  const SHOWN = 8;

  let isOpen = $state(false);

  const query = $derived(route.query.get('q') ?? '');
  const counts = $derived.by(() => {
    void containers.version;
    if (containers.isRemote || !containers.isLoaded) {
      return new Map(containers.nodes.map((node) => [node.dockerInstance, node.count]));
    }
    const totals = new Map(nodes.all.map((node) => [node.dockerInstance, 0]));
    containers.listed().forEach(({ dockerInstance }) => totals.set(dockerInstance, (totals.get(dockerInstance) ?? 0) + 1));
    return totals;
  });
  const sorted = $derived([...nodes.all].sort((a, b) => Number(isWell(a)) - Number(isWell(b)) || (a.dockerInstance < b.dockerInstance ? -1 : 1)));
  const shown = $derived(isOpen || nodes.all.length <= SHOWN + 1 ? sorted : sorted.slice(0, SHOWN));

  function isWell(node: (typeof nodes.all)[number]): boolean {
    return describeNode(node).tone === 'good';
  }
</script>

{#if nodes.all.length > 0}
  <ul aria-label="Nodes" class={{ open: isOpen }}>
    {#each shown as node (node.dockerInstance)}
      {const state = $derived(describeNode(node))}
      {const load = $derived(node.state === 'up' ? stats.nodes[node.dockerInstance] : undefined)}
      {const isChosen = $derived(query.split(/\s+/).includes(`node:${node.dockerInstance}`))}
      <li class={['panel', { chosen: isChosen, down: state.tone === 'bad' }]}>
        <div class="title">
          <Mark shape={state.shape} tone={state.tone} />
          {#if asked.me?.role === 'reader'}<strong class="cut">{node.dockerInstance}</strong>{:else}<a class="cut" href="/ui/nodes/{node.dockerInstance}">{node.dockerInstance}</a>{/if}
          {#if state.tone !== 'good'}
            <span class="cut {state.tone}">{state.text}{node.state === 'up' ? '' : ` ${ago(Date.parse(node.since), clock.now)}`}</span>
          {/if}
          <button
            class="plain"
            aria-pressed={isChosen}
            title="Show only the containers of {node.dockerInstance}"
            onclick={() => route.set({ q: toggle(query, 'node', node.dockerInstance) })}
          >
            <ListFilter />{count(counts.get(node.dockerInstance) ?? node.containers ?? 0, 'container')}
          </button>
        </div>
        <div class="loads" title={node.diskTotal ? `Disk: ${diskSpace(node)}` : undefined}>
          {#if load}
            <Meter label="CPU" value={load.cpu} max={100} />
            <Meter label="Memory" value={load.memory} max={load.memoryTotal ?? 0} text={load.memoryTotal ? undefined : bytes(load.memory)} />
          {/if}
          {#if node.diskTotal && node.state !== 'lost'}<Meter label="Disk" {...diskUse(node)} />{/if}
        </div>
      </li>
    {/each}
    {#if nodes.all.length > SHOWN + 1}
      <li class="more"><button onclick={() => (isOpen = !isOpen)}>{isOpen ? 'Fewer' : `${nodes.all.length - shown.length} more`}</button></li>
    {/if}
  </ul>
{/if}

<style>
  ul {
    display: flex;
    flex: none;
    gap: var(--space-3);
    padding: 0;
    margin: 0;
    overflow: auto;
    list-style: none;
    scrollbar-width: thin;
  }

  .open {
    flex-wrap: wrap;
    max-height: 40dvh;
  }

  .panel {
    flex: 1 0 20rem;
    min-width: 0;
    max-width: min(32rem, 100%);
    padding: var(--space-1) var(--space-3) var(--space-3);
  }

  .down {
    background: var(--bad-back);
    border-color: color-mix(in srgb, var(--bad) 30%, var(--panel));
  }

  .chosen {
    border-color: var(--accent);
  }

  .more {
    align-self: center;
  }

  .title {
    display: flex;
    gap: var(--space-1);
    align-items: center;
  }

  a {
    flex: none;
    max-width: 50%;
    font-weight: 650;
    line-height: 24px;
    color: inherit;
  }

  a:not(:hover) {
    text-decoration: none;
  }

  .title button {
    flex: none;
    margin: 0 calc(-1 * var(--space-2)) 0 auto;
    font-size: 0.86rem;
    color: var(--soft);
  }

  .chosen .title button {
    color: var(--accent);
  }

  .loads {
    display: grid;
    grid-template-columns: 1fr 1.35fr 1fr;
    gap: var(--space-3);
    min-height: 1.97rem;
  }
</style>
