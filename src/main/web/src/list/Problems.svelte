<script lang="ts">
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import { MediaQuery } from 'svelte/reactivity';
  import { node } from '../api/node.svelte';
  import type { Problem } from '../api/types';
  import { addressOf } from '../compose/link';
  import { causeIn } from '../container/inspect';
  import { containers } from '../data/containers.svelte';
  import { problems } from '../data/problems.svelte';
  import { count, exact, number, readable, timeOfDay } from '../shared/format';
  import { screenOf } from './links';

  const narrow = new MediaQuery('width < 34rem');

  let isOpen = $state(false);

  const few = $derived(narrow.current ? 2 : 3);
  const shown = $derived(isOpen ? problems.all : problems.all.slice(0, few));

  $effect(() => problems.watch());

  function linkTo({ kind, containerId, name = '', dockerInstance, project, owner }: Problem): string {
    if (project) {
      return addressOf({ name: project, host: dockerInstance, owner: node.me?.role === 'user' ? undefined : owner });
    }
    if (kind.startsWith('backup-') || kind === 'restore-failed') {
      return '/ui/projects';
    }
    return containerId ? screenOf({ containerId, name, dockerInstance }) : `/ui/nodes/${dockerInstance}`;
  }

  function detailOf({ output, reason, containerId, dockerInstance, kind }: Problem): string {
    if (kind === 'deploy-failed') {
      return readable(output?.replace(/( Its last lines:)?\n[^]*/, '') ?? '');
    }
    const away = containerId ? undefined : containers.nodes.find((each) => each.dockerInstance === dockerInstance);
    const seen = away?.count && away.asOf ? `you see its ${count(away.count, 'container')} as of ${timeOfDay(away.asOf)}` : '';
    if (kind === 'node-lost' || kind === 'node-stopped') {
      return [seen, reason].filter(Boolean).join(', and ');
    }
    return output ?? (reason && readable(causeIn(reason))) ?? seen;
  }
</script>

{#if shown.length > 0}
  <div>
    <ul aria-label="Problems">
      {#each shown as problem (`${problem.dockerInstance} ${problem.containerId} ${problem.kind} ${problem.containerId ? '' : problem.summary}`)}
        {const detail = $derived(detailOf(problem))}
        <li class={{ cut: !isOpen }} title="Since {exact(problem.since)}{detail && `: ${detail}`}">
          <TriangleAlert class="warn" />
          <a href={linkTo(problem)}>{problem.summary}</a><span class="soft">{detail && (isOpen || !narrow.current) ? `: ${detail}` : ''}</span>
        </li>
      {/each}
      {#if isOpen && problems.total > shown.length}<li>and {number(problems.total - shown.length)} more</li>{/if}
    </ul>
    <button class="plain" aria-expanded={isOpen} onclick={() => (isOpen = !isOpen)}>
      {isOpen ? 'Less' : problems.total > few ? `All ${number(problems.total)}` : 'Details'}
    </button>
  </div>
{/if}

<style>
  div {
    display: flex;
    gap: 0.5rem;
    align-items: start;
    padding: var(--space-1) var(--space-2) var(--space-1) var(--space-3);
    background: var(--warn-back);
    border: 1px solid color-mix(in srgb, var(--warn), transparent 70%);
    border-radius: var(--round);
  }

  ul {
    flex: 1;
    align-self: center;
    max-height: 40dvh;
    padding: 0;
    margin: 0;
    overflow: auto;
    list-style: none;
  }

  li {
    padding: 3px 0;
    overflow-wrap: anywhere;
  }

  a {
    display: inline-block;
    max-width: calc(100% - 1.75rem);
    margin-left: var(--space-1);
    overflow: hidden;
    color: inherit;
    text-overflow: ellipsis;
    vertical-align: top;
  }

  a:not(:hover) {
    text-decoration: none;
  }
</style>
