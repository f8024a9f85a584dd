<script lang="ts">
  import type { Container } from '../api/types';
  import { ProblemList } from '../data/problems.svelte';
  import { type Inspected, needsReason, reasonOf } from './inspect';

  let { container, inspected }: { container: Container; inspected?: Inspected } = $props();

  const problems = new ProblemList();

  const id = $derived(container.containerId);
  const problem = $derived(problems.all.find(({ containerId, dockerInstance }) => containerId === id && dockerInstance === container.dockerInstance));
  const isAlive = $derived(['running', 'paused'].includes(container.state));

  $effect(() => problems.watch(id));
</script>

<!-- the state of a container in a loop changes all the time, and its problem stays -->
{#if problem && (isAlive || problem.kind === 'restart-loop')}
  <div>
    <strong>{problem.summary}</strong>{problem.reason ? `: ${problem.reason}` : ''}.
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    {#if problem.output}<pre tabindex="0">{problem.output}</pre>{/if}
  </div>
{:else if inspected && !isAlive && (needsReason(inspected) || problem?.kind === 'start-failed')}
  <div><strong>Why it does not run:</strong> {problem?.kind === 'start-failed' ? problem.reason : reasonOf(inspected)}.</div>
{/if}

<style>
  div {
    padding: 0.4rem 0.7rem;
    margin-top: 0.5rem;
    overflow-wrap: anywhere;
    background: var(--warn-back);
    border-radius: var(--round);
  }

  pre {
    max-height: 6rem;
    white-space: pre-wrap;
  }
</style>
