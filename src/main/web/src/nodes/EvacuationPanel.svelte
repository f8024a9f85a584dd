<script lang="ts">
  import type { Evacuation } from './evacuation.svelte';

  let { name, evacuation }: { name: string; evacuation: Evacuation } = $props();
</script>

<section class="card" aria-label="Drain">
  <p role="status">
    <strong>{evacuation.moved} moved{evacuation.failures.length > 0 ? `, ${evacuation.failures.length} not moved` : ''}.</strong>
    {#if evacuation.error}<span class="bad">{evacuation.error}</span>
    {:else if !evacuation.isOver}{evacuation.now ? `${evacuation.now} moves now.` : `${name} prepares the next move …`}
    {:else if evacuation.isComplete}{name} has nothing more to move.
    {:else if !evacuation.hasEnded}The connection has broken, and the drain may still go on.
    {:else}The node stays draining, and “Move its projects” tries the rest.{/if}
  </p>
  {#each evacuation.failures as failure, i (i)}<p><strong class="bad">{failure.name}</strong>: {failure.error}</p>{/each}
  {#if !evacuation.isOver}<p class="soft">The drain goes on if you close this page. “Take new containers again” ends it after the current move.</p>{/if}
</section>

<style>
  section {
    overflow-wrap: anywhere;
  }

  p {
    margin: 0;
  }
</style>
