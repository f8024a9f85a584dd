<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Step } from './types';

  interface Props {
    steps: Step[];
    /** What stands below a service. Without it, the way in which it is replaced. */
    below?: Snippet<[Step]>;
  }

  let { steps, below }: Props = $props();

  const WORDS = { create: 'Create', recreate: 'Recreate', scale: 'Scale', start: 'Start', restart: 'Restart', run: 'Run again', remove: 'Remove', keep: 'No change', wait: 'Waits' };
  const TONES = { create: 'good', recreate: 'warn', scale: 'warn', start: 'good', restart: 'warn', run: 'good', remove: 'bad', keep: 'soft', wait: 'bad' };
</script>

<ul aria-label="Plan">
  {#each steps as step (step.service)}
    {const { service, action, image, containers, order, reason, changes } = $derived(step)}
    <li>
      <span class="badge {TONES[action]}">{action === 'keep' && changes ? 'Next run' : WORDS[action]}</span>
      <div>
        <strong>{service}</strong>
        <span class="mono soft">{containers > 1 || action === 'scale' ? `${containers} × ` : ''}{image}</span>
        {#if changes}<div class="soft">Changes: {changes.join(', ')}</div>{/if}
        {#if below}
          {@render below(step)}
        {:else if reason && !order}
          <div class="soft">{reason}</div>
        {:else if reason}
          <details class="soft" open={reason.includes('withdrawn')}><summary>{order === 'stop-first' ? 'The old replicas stop first' : 'The new replicas start first, with a note'}</summary>{reason}</details>
        {:else if order === 'start-first'}
          <div class="soft">The new replicas start first</div>
        {/if}
      </div>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    gap: var(--space-3);
    padding: 0;
    margin: 0;
  }

  li {
    display: grid;
    grid-template-columns: 6.25rem minmax(0, 1fr);
    gap: var(--space-3);
    align-items: baseline;
    overflow-wrap: anywhere;
  }

  .badge {
    justify-content: center;
  }

  summary {
    line-height: 24px;
    cursor: pointer;
  }
</style>
