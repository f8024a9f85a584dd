<script lang="ts">
  import { node } from '../api/node.svelte';
  import type { Container } from '../api/types';
  import { projectOf } from '../compose/link';
  import { projectOf as projectNameOf } from '../data/search';
  import { moves } from '../moves/moves.svelte';
  import { copy } from '../shared/copy';
  import Menu from '../shared/Menu.svelte';
  import { ACTIONS, type ActionName, actions, commandFor } from './actions.svelte';

  let { container, tabindex = -1 }: { container: Container; tabindex?: number } = $props();

  const NAMES = Object.keys(ACTIONS) as ActionName[];

  const possible = $derived(NAMES.filter((name) => actions.isPossible(name, container)));
  const likely = $derived(possible.find((name) => name === 'stop' || name === 'start') ?? 'delete');
  const project = $derived(projectNameOf(container));
</script>

<Menu label="More for {container.name}" {tabindex}>
  {#snippet button()}⋯{/snippet}
  {#each possible as name (name)}
    <button class:bad={name === 'delete'} onclick={() => actions.begin(name, [container])}>
      {ACTIONS[name].verb}{ACTIONS[name].asks === 'always' ? ' …' : ''}
    </button>
  {/each}
  {#if node.may('administer')}
    <button onclick={() => moves.ask(project ? 'project' : 'container', project || container.name, [container.dockerInstance])}>Move{project ? ' its project' : ''} …</button>
  {/if}
  {#if node.may('create') && projectOf(container)}<a href={projectOf(container)}>Edit the compose file</a>{/if}
  <button onclick={() => copy(commandFor(likely, [container]))}>Copy “{commandFor(likely, [container])}”</button>
  <button onclick={() => copy(container.containerId)}>Copy the id</button>
</Menu>
