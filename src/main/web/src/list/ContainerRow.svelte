<script lang="ts">
  import ArrowLeft from '@lucide/svelte/icons/arrow-left';
  import LifeBuoy from '@lucide/svelte/icons/life-buoy';
  import ScrollText from '@lucide/svelte/icons/scroll-text';
  import SquareTerminal from '@lucide/svelte/icons/square-terminal';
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
  import IconButton from '../shared/IconButton.svelte';
  import { ACTIONS, actions } from './actions.svelte';
  import ContainerMenu from './ContainerMenu.svelte';
  import { ICONS } from './icons';
  import { screenOf } from './links';
  import RowPorts from './RowPorts.svelte';

  interface Props {
    container: Container;
    isSelected: boolean;
    hasOwner: boolean;
    onselect: (isRange: boolean) => void;
  }

  let { container, isSelected, hasOwner, onselect }: Props = $props();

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
  const main = $derived(container.state === 'paused' ? 'unpause' : ACTIONS.start.fits(container) ? 'start' : 'stop');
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
<div role="gridcell" class="status">
  {#if isBusy}<span class="soft">working …</span>{:else}<State {container} />{/if}
</div>
<div role="gridcell" class="node cut" title={promise}>
  {container.dockerInstance}{#if reschedule}<span class="promise" role="img" aria-label={promise}><LifeBuoy />{#if reschedule.moved}<ArrowLeft />{/if}</span>{/if}
</div>
<div role="gridcell" class="image cut" title={container.image}>{container.image}</div>
<div role="gridcell" class="ports">{#if isRunning}<RowPorts {container} />{/if}</div>
{#if hasOwner}<div role="gridcell" class="owner cut" title={container.owner}>{container.owner}</div>{/if}
<div role="gridcell" class={['cpu', { high: (load?.cpu ?? 0) > 90 }]}>{load ? percent(load.cpu) : ''}</div>
<div role="gridcell" class="memory">{load ? bytes(load.memory) : ''}</div>
<div role="gridcell" class="age" title={exact(container.created * 1000)}>{age(container.created * 1000, clock.now)}</div>
<div role="gridcell" class="buttons">
  {#if isUp}
    <span>{#if node.may('logs')}<IconButton icon={ScrollText} href="{screen}?tab=logs" tabindex={-1} title="Logs" label="Logs of {container.name}" />{/if}</span>
    {#if node.may('change')}
      <span>
        {#if node.may('terminal') && isRunning}
          <IconButton icon={SquareTerminal} href="{screen}?tab=terminal" tabindex={-1} title="Terminal" label="Terminal in {container.name}" />
        {/if}
      </span>
      {#each ['restart', main] as const as name, i (i)}
        <span>
          <IconButton
            icon={ICONS[name]}
            tabindex={-1}
            title={ACTIONS[name].verb}
            label="{ACTIONS[name].verb} {container.name}"
            disabled={isBusy || !actions.isPossible(name, container)}
            onclick={() => actions.begin(name, [container])}
          />
        </span>
      {/each}
      <ContainerMenu {container} />
    {/if}
  {:else}
    <em class="soft">{nodes.find(container.dockerInstance)?.state === 'lost' ? 'node is lost' : 'Docker is down'}</em>
  {/if}
</div>

<style>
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
  .owner,
  .age {
    color: var(--soft);
  }

  .promise {
    margin-left: 0.4em;
    color: var(--accent);
  }

  .high {
    font-weight: 600;
    color: var(--bad);
  }
</style>
