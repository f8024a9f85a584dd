<script module lang="ts">
  import { ProblemList } from '../data/problems.svelte';

  /** It outlives the screen, so that the rows below do not jump when somebody comes back. */
  const problems = new ProblemList();
</script>

<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import type { Problem } from '../api/types';
  import { containers } from '../data/containers.svelte';
  import { count, exact, number, timeOfDay } from '../shared/format';
  import { screenOf } from './links';

  /** The daemon names its layers before the cause. The screen of the container has the whole error. */
  const LAYERS = /^.*(unable to start container process|on endpoint \S+ \(\w+\)): /;

  const narrow = new MediaQuery('width < 34rem');

  let isOpen = $state(false);

  const few = $derived(narrow.current ? 2 : 4);
  const shown = $derived(isOpen ? problems.all : problems.all.slice(0, few));

  $effect(() => problems.watch());

  function linkTo({ containerId, name = '', dockerInstance }: Problem): string {
    return containerId ? screenOf({ containerId, name, dockerInstance }) : `/ui/nodes/${dockerInstance}`;
  }

  function detailOf({ output, reason, containerId, dockerInstance }: Problem): string {
    const away = containerId ? undefined : containers.nodes.find((each) => each.dockerInstance === dockerInstance);
    return output ?? reason?.replace(LAYERS, '') ?? (away?.count && away.asOf ? `you see its ${count(away.count, 'container')} as of ${timeOfDay(away.asOf)}` : '');
  }
</script>

{#if shown.length > 0}
  <div>
    <ul aria-label="Problems">
      {#each shown as problem (`${problem.dockerInstance} ${problem.containerId} ${problem.kind} ${problem.containerId ? '' : problem.summary}`)}
        {@const detail = detailOf(problem)}
        <li class:cut={!isOpen && !narrow.current} title="Since {exact(problem.since)}{detail && `: ${detail}`}">
          <a href={linkTo(problem)}>{problem.summary}</a>{detail && (isOpen || !narrow.current) ? `: ${detail}` : ''}
        </li>
      {/each}
      {#if isOpen && problems.total > shown.length}<li>and {number(problems.total - shown.length)} more</li>{/if}
    </ul>
    {#if problems.total > few}
      <button aria-expanded={isOpen} onclick={() => (isOpen = !isOpen)}>{isOpen ? 'Fewer' : `All ${number(problems.total)}`}</button>
    {/if}
  </div>
{/if}

<style>
  div {
    display: flex;
    gap: 0.5rem;
    align-items: start;
    padding: 0.25rem 0.4rem 0.25rem 0.9rem;
    margin: 0.75rem 1rem 0;
    background: var(--warn-back);
    border: 1px solid color-mix(in srgb, var(--warn), transparent 60%);
    border-radius: var(--round);
  }

  ul {
    flex: 1;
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

  li::before {
    margin-right: 0.4rem;
    color: var(--warn);
    content: '▲' / '';
  }

  a {
    display: inline-block;
    max-width: calc(100% - 1.5rem);
    overflow: hidden;
    color: inherit;
    text-overflow: ellipsis;
    vertical-align: top;
  }

  @media (width < 34rem) {
    div {
      margin: 0.5rem 0.5rem 0;
    }
  }
</style>
