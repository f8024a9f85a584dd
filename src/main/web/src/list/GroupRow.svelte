<script lang="ts">
  import { node } from '../api/node.svelte';
  import type { Container } from '../api/types';
  import { projectOf } from '../compose/link';
  import { nodes } from '../data/nodes.svelte';
  import { moves } from '../moves/moves.svelte';
  import { actions } from './actions.svelte';

  interface Props {
    name: string;
    members: Container[];
    isOpen: boolean;
    /** Tab reaches the buttons of the active row only. */
    isActive: boolean;
    ontoggle: () => void;
  }

  let { name, members, isOpen, isActive, ontoggle }: Props = $props();

  const known = $derived(members.filter(({ dockerInstance }) => nodes.isUp(dockerInstance)));
  const running = $derived(known.filter(({ state }) => state === 'running').length);
  const title = $derived(name || 'Without a project');
  const tabindex = $derived(isActive ? 0 : -1);
</script>

<div role="gridcell" aria-colspan="9">
  <button class="plain fold" tabindex="-1" aria-expanded={isOpen} onclick={ontoggle}>
    <span aria-hidden="true">{isOpen ? '▾' : '▸'}</span>
    <strong class="cut">{title}</strong>
  </button>
  <span class="soft">{running} of {members.length} run{known.length < members.length ? `, ${members.length - known.length} unknown` : ''}</span>
  {#if name}
    <span class="buttons">
      {#if node.may('create') && members[0]}
        <a class="button plain" {tabindex} href={projectOf(members[0])} aria-label="Edit the compose file of {name}" title="Edit the compose file">✎</a>
      {/if}
      {#if node.may('logs')}
        <a class="button plain" {tabindex} href="/ui/logs?q=project:{encodeURIComponent(name)}" aria-label="Logs of {name}" title="Logs of all">≡</a>
      {/if}
      {#if node.may('administer') && known.length > 0}
        <button class="plain wide" {tabindex} title="Move to another host …" aria-label="Move {name} …" onclick={() => moves.ask('project', name, known.map(({ dockerInstance }) => dockerInstance))}>⇄</button>
      {/if}
      {#if node.may('change')}
        {#if known.some((container) => actions.isPossible('start', container))}
          <button class="plain" {tabindex} title="Start all that do not run" aria-label="Start {name}" onclick={() => actions.beginForProject('start', members)}>▶</button>
        {/if}
        <button class="plain" {tabindex} title="Restart all" aria-label="Restart {name}" onclick={() => actions.beginForProject('restart', members)}>↻</button>
        <button class="plain" {tabindex} title="Stop all" aria-label="Stop {name}" onclick={() => actions.beginForProject('stop', members)}>■</button>
      {/if}
    </span>
  {/if}
</div>

<style>
  div {
    display: flex;
    grid-column: 1 / -1;
    gap: 0.6rem;
    align-items: center;
    min-width: 0;
    padding: 0 0.3rem;
    white-space: nowrap;
  }

  .buttons {
    display: flex;
    margin-left: auto;
  }

  .buttons .button {
    min-width: 1.85rem;
    min-height: 1.85rem;
    padding: 0.1rem 0.3rem;
    background: transparent;
    border-color: transparent;
  }

  /* the menu of each container has the same entry */
  @media (width < 34rem) {
    .wide {
      display: none;
    }
  }
</style>
