<script lang="ts">
  import Archive from '@lucide/svelte/icons/archive';
  import ArrowLeftRight from '@lucide/svelte/icons/arrow-left-right';
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import Layers from '@lucide/svelte/icons/layers';
  import Pencil from '@lucide/svelte/icons/pencil';
  import ScrollText from '@lucide/svelte/icons/scroll-text';
  import { node } from '../api/node.svelte';
  import type { Container } from '../api/types';
  import { placeOfContainer, projectOf } from '../compose/link';
  import { nodes } from '../data/nodes.svelte';
  import { problems } from '../data/problems.svelte';
  import { moves } from '../moves/moves.svelte';
  import Badge from '../shared/Badge.svelte';
  import Health from '../shared/Health.svelte';
  import IconButton from '../shared/IconButton.svelte';
  import Menu from '../shared/Menu.svelte';
  import { ACTIONS, actions } from './actions.svelte';
  import { backup } from './backup.svelte';
  import { ICONS } from './icons';
  import { composeFileOf } from './links';

  interface Props {
    name: string;
    members: Container[];
    columns: number;
    isOpen: boolean;
    /** Tab reaches the buttons of the active row only. */
    isActive: boolean;
    ontoggle: () => void;
  }

  let { name, members, columns, isOpen, isActive, ontoggle }: Props = $props();

  const known = $derived(members.filter(({ dockerInstance }) => nodes.isUp(dockerInstance)));
  const hasFailed = $derived(members.map(placeOfContainer).some((place) => place && problems.failedDeployOf(place)));
  const title = $derived(name || 'Without a project');
  const main = $derived(known.some(ACTIONS.stop.fits) ? 'stop' : 'start');
  const logs = $derived(`/ui/logs?q=project:${encodeURIComponent(name)}`);
  const tabindex = $derived(isActive ? 0 : -1);
</script>

<div role="gridcell" aria-colspan={columns}>
  <button class="plain fold" tabindex="-1" aria-expanded={isOpen} onclick={ontoggle}>
    {#if isOpen}<ChevronDown />{:else}<ChevronRight />{/if}
    <strong class="cut">{title}</strong>
  </button>
  <Health {members} />
  {#if hasFailed}<Badge shape="failed" tone="bad" text="deploy failed" />{/if}
  {#if name}
    <span class="buttons">
      <span>{#if node.may('logs')}<IconButton icon={ScrollText} {tabindex} href={logs} label="Logs of {name}" />{/if}</span>
      {#if node.may('change')}
        <span><IconButton icon={Layers} {tabindex} href={projectOf(members[0]!)} label="Open the project {name}" /></span>
        {#each ['restart', main] as const as action, i (i)}
          <span><IconButton icon={ICONS[action]} {tabindex} label="{ACTIONS[action].verb} {name}" onclick={() => actions.beginForProject(action, members)} /></span>
        {/each}
        <Menu label="More for the project {name}" {tabindex}>
          {#snippet button()}<Ellipsis />{/snippet}
          <a href={projectOf(members[0]!)}><Layers />Open the project</a>
          <a href={logs}><ScrollText />Logs</a>
          {#if node.may('create') && composeFileOf(members[0]!)}<a href={composeFileOf(members[0]!)}><Pencil />Edit the compose file</a>{/if}
          {#each ['start', 'restart', 'stop'] as const as action (action)}
            {const Icon = $derived(ICONS[action])}
            {#if known.some(ACTIONS[action].fits)}<button onclick={() => actions.beginForProject(action, members)}><Icon />{ACTIONS[action].verb} all</button>{/if}
          {/each}
          {#if node.may('administer') && known.length > 0}
            <button onclick={() => moves.ask('project', name, known.map(({ dockerInstance }) => dockerInstance))}><ArrowLeftRight />Move …</button>
            <button onclick={() => backup.ask({ kind: 'project', name, owner: members[0]!.owner })}><Archive />Back up …</button>
          {/if}
        </Menu>
      {/if}
    </span>
  {/if}
</div>

<style>
  div {
    display: flex;
    flex: 1;
    grid-area: 1 / 1 / -1 / -1;
    gap: var(--space-1);
    align-items: center;
    min-width: 0;
  }

  button.fold {
    flex: none;
    max-width: 55%;
    gap: var(--space-3);
    padding-left: var(--space-1);
    border: 0;
  }

  .buttons {
    margin-left: auto;
  }
</style>
