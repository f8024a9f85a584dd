<script lang="ts">
  import type { Project } from './project.svelte';

  let { project, ongoback }: { project: Project; ongoback: () => void } = $props();

  /** The node forgets a run when it restarts, but not the files to roll back to. */
  const { run } = $derived(project);
  const [reason, ...log] = $derived(run?.error?.split('\n') ?? []);
</script>

<!-- the button that began the run is disabled or gone, and would drop the focus -->
<section class="panel" aria-label="Progress" tabindex="-1" {@attach (section) => void (project.isOwnRun && section.focus())}>
  <h2 aria-live="polite">
    {#if !run}The last run did not succeed
    {:else if project.isRunning}Compose is at work …
    {:else if run.isCutOff}The result of the last run is not known
    {:else}The last run {run.error ? 'failed' : 'succeeded'}{/if}
  </h2>
  {#if run}<pre>{run.lines.filter((line) => !reason?.startsWith(line)).join('\n')}</pre>{/if}
  {#if reason}
    <div role="alert">
      <p class="bad">{reason}</p>
      {#if log.length > 0}<pre>{log.join('\n')}</pre>{/if}
    </div>
  {/if}
  {#if project.canGoBack}<p><button onclick={ongoback}>Roll back to the previous files</button></p>{/if}
</section>

<style>
  section,
  div {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 0.75rem;
  }

  section {
    padding: 1rem;
  }

  p,
  pre {
    margin: 0;
    white-space: pre-wrap;
  }
</style>
