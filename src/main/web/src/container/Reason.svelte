<script lang="ts">
  import type { Container } from '../api/types';
  import { ProblemList } from '../data/problems.svelte';
  import Warning from '../shared/Warning.svelte';
  import { causeIn, type Inspected, needsReason, reasonOf } from './inspect';

  let { container, inspected }: { container: Container; inspected?: Inspected } = $props();

  const problems = new ProblemList();

  const id = $derived(container.containerId);
  const problem = $derived(problems.all.find(({ containerId, dockerInstance }) => containerId === id && dockerInstance === container.dockerInstance));
  const isAlive = $derived(['running', 'paused'].includes(container.state));

  $effect(() => problems.watch(id));
</script>

<!-- the state of a container in a loop changes all the time, and its problem stays -->
{#if problem && (isAlive || problem.kind === 'restart-loop')}
  {#snippet output()}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <pre tabindex="0">{problem.output}</pre>
  {/snippet}
  <Warning text="{problem.summary}{problem.reason ? `: ${problem.reason}` : ''}." children={problem.output ? output : undefined} />
{:else if inspected && !isAlive && (needsReason(inspected) || problem?.kind === 'start-failed')}
  {const reason = $derived(problem?.kind === 'start-failed' ? (problem.reason ?? '') : reasonOf(inspected))}
  {#snippet whole()}<pre>{reason}</pre>{/snippet}
  <Warning
    tone={container.exitCode === 0 && !inspected.State.Error ? 'info' : 'warn'}
    text="It is not running: {causeIn(reason)}."
    children={causeIn(reason) === reason ? undefined : whole}
  />
{/if}

<style>
  pre {
    max-height: 6rem;
    white-space: pre-wrap;
  }
</style>
