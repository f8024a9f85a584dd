<script lang="ts">
  import { tick } from 'svelte';
  import { node } from '../api/node.svelte';
  import type { Container } from '../api/types';
  import { keyOf } from '../data/key';
  import { nodes } from '../data/nodes.svelte';
  import { stats } from '../data/stats.svelte';
  import { clock } from '../shared/clock.svelte';
  import { age, bytes, exact, percent } from '../shared/format';
  import { lastMoveOf, promiseOf } from '../shared/reschedule';
  import State from '../shared/State.svelte';
  import { actions } from './actions.svelte';
  import ContainerMenu from './ContainerMenu.svelte';
  import { screenOf } from './links';

  interface Props {
    container: Container;
    isSelected: boolean;
    onselect: (isRange: boolean) => void;
  }

  let { container, isSelected, onselect }: Props = $props();

  /** The browser changes the box by itself, also where the selection stays. */
  async function select(event: MouseEvent & { currentTarget: HTMLInputElement }): Promise<void> {
    const box = event.currentTarget;
    onselect(event.shiftKey);
    await tick();
    box.checked = isSelected;
  }

  const isUp = $derived(nodes.isUp(container.dockerInstance));
  const isRunning = $derived(container.state === 'running' && isUp);
  const isBusy = $derived(actions.busy.has(keyOf(container)));
  const load = $derived.by(() => {
    void stats.version;
    return isRunning ? stats.get(keyOf(container)) : undefined;
  });
  const main = $derived(actions.isPossible('start', container) ? 'start' : 'restart');
  const screen = $derived(screenOf(container));
  const reschedule = $derived(container.reschedule);
  const promise = $derived(reschedule && [promiseOf(reschedule), lastMoveOf(reschedule, clock.now)].filter(Boolean).join('; '));
</script>

<div role="gridcell" class="check">
  <input
    type="checkbox"
    tabindex="-1"
    aria-label="Select {container.name}"
    checked={isSelected}
    disabled={!isUp}
    onclick={select}
  />
</div>
<div role="gridcell" class="name cut"><a href={screen} tabindex="-1" title={container.name}>{container.name || container.containerId.slice(0, 12)}</a></div>
<div role="gridcell" class="node cut" title={promise}>
  {container.dockerInstance}{#if reschedule}<span class="promise" role="img" aria-label={promise}>{reschedule.moved ? `← ${reschedule.moved.from}` : '⇢'}</span>{/if}
</div>
<div role="gridcell" class="image cut" title={container.image}>{container.image}</div>
<div role="gridcell" class="state">
  {#if isBusy}<span class="soft">working …</span>{:else}<State {container} />{/if}
</div>
<div role="gridcell" class="number" class:high={(load?.cpu ?? 0) > 90}>{load ? percent(load.cpu) : ''}</div>
<div role="gridcell" class="number">{load ? bytes(load.memory) : ''}</div>
<div role="gridcell" class="age" title={exact(container.created * 1000)}>{age(container.created * 1000, clock.now)}</div>
<div role="gridcell" class="buttons">
  {#if isUp}
    {#if node.may('logs')}
      <a class="button plain" href="{screen}?tab=logs" tabindex="-1" title="Logs" aria-label="Logs of {container.name}">≡</a>
    {/if}
    {#if node.may('terminal') && isRunning}
      <a class="button plain" href="{screen}?tab=terminal" tabindex="-1" title="Terminal" aria-label="Terminal in {container.name}">&gt;_</a>
    {/if}
    {#if node.may('change')}
      <button
        class="plain"
        tabindex="-1"
        title={main === 'start' ? 'Start' : 'Restart'}
        aria-label="{main === 'start' ? 'Start' : 'Restart'} {container.name}"
        disabled={isBusy || !actions.isPossible(main, container)}
        onclick={() => actions.begin(main, [container])}>{main === 'start' ? '▶' : '↻'}</button
      >
      <ContainerMenu {container} />
    {/if}
  {:else}
    <span class="soft">{nodes.find(container.dockerInstance)?.state === 'lost' ? 'node is lost' : 'Docker is down'}</span>
  {/if}
</div>

<style>
  div {
    min-width: 0;
  }

  .check {
    display: flex;
    justify-content: center;
  }

  .name a {
    font-weight: 600;
    color: inherit;
    text-decoration: none;
  }

  .name a:hover {
    color: var(--accent);
    text-decoration: underline;
  }

  .node,
  .image,
  .age {
    color: var(--soft);
  }

  .promise {
    margin-left: 0.4em;
    font-size: 0.85em;
    color: var(--accent);
  }

  .number,
  .age {
    font-variant-numeric: tabular-nums;
    text-align: right;
    white-space: nowrap;
  }

  .high {
    font-weight: 600;
    color: var(--bad);
  }

  .buttons {
    display: flex;
    align-items: center;
    justify-content: flex-end;
    white-space: nowrap;
  }

  .buttons .button {
    min-width: 1.85rem;
    min-height: 1.85rem;
    padding: 0.1rem 0.3rem;
    background: transparent;
    border-color: transparent;
  }
</style>
