<script lang="ts">
  import Archive from '@lucide/svelte/icons/archive';
  import ArrowLeftRight from '@lucide/svelte/icons/arrow-left-right';
  import Copy from '@lucide/svelte/icons/copy';
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import Pencil from '@lucide/svelte/icons/pencil';
  import { node } from '../api/node.svelte';
  import type { Container } from '../api/types';
  import { projectOf } from '../data/search';
  import { moves } from '../moves/moves.svelte';
  import { copy } from '../shared/copy';
  import Menu from '../shared/Menu.svelte';
  import { ACTIONS, type ActionName, actions, commandFor } from './actions.svelte';
  import { backup } from './backup.svelte';
  import { ICONS } from './icons';
  import { composeFileOf } from './links';

  let { container, tabindex = -1 }: { container: Container; tabindex?: number } = $props();

  const NAMES = Object.keys(ACTIONS) as ActionName[];

  const possible = $derived(NAMES.filter((name) => actions.isPossible(name, container)));
  const likely = $derived(possible.find((name) => name === 'stop' || name === 'start') ?? 'delete');
  const project = $derived(projectOf(container));
</script>

<Menu label="More for {container.name}" {tabindex}>
  {#snippet button()}<Ellipsis />{/snippet}
  {#each possible as name (name)}
    {const Icon = $derived(ICONS[name])}
    <button class={{ bad: name === 'delete' }} onclick={() => actions.begin(name, [container])}>
      <Icon />{ACTIONS[name].verb}{ACTIONS[name].asks === 'always' ? ' …' : ''}
    </button>
  {/each}
  <hr />
  {#if node.may('administer')}
    <button onclick={() => moves.ask('container', container.name, [container.dockerInstance])}><ArrowLeftRight />Move{project ? ' this container' : ''} …</button>
    {#if project}<button onclick={() => moves.ask('project', project, [container.dockerInstance])}><ArrowLeftRight />Move its project …</button>{/if}
    <button onclick={() => backup.ask({ kind: 'container', name: container.name, from: container.dockerInstance })}><Archive />Back up …</button>
  {/if}
  {#if node.may('create') && composeFileOf(container)}<a href={composeFileOf(container)}><Pencil />Edit the compose file</a>{/if}
  <button onclick={() => copy(commandFor(likely, [container]))}><Copy /><span class="cut">Copy “{commandFor(likely, [container])}”</span></button>
  <button onclick={() => copy(container.containerId)}><Copy />Copy the ID</button>
</Menu>
