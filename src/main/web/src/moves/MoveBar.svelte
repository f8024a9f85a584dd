<!-- Shows the moves above each screen, and opens their dialogs. -->
<script lang="ts">
  import X from '@lucide/svelte/icons/x';
  import { untrack } from 'svelte';
  import { node } from '../api/node.svelte';
  import { containers } from '../data/containers.svelte';
  import { notices } from '../shared/notices.svelte';
  import IconButton from '../shared/IconButton.svelte';
  import { moves } from './moves.svelte';
  import { amount, headline, report } from './texts';

  let dialogs = $state.raw<typeof import('./dialogs')>();

  const opened = $derived(moves.all.find(({ id }) => id === moves.opened));

  $effect(() => {
    void containers.version;
    untrack(() => moves.lookFor(containers.all()));
  });

  $effect(() => {
    void node.returns;
    if (containers.isRemote) {
      untrack(() => moves.lookEverywhere());
    }
  });

  $effect(() => {
    if (!dialogs && (moves.question || moves.opened)) {
      import('./dialogs').then(
        (loaded) => (dialogs = loaded),
        () => {
          moves.question = moves.opened = undefined;
          notices.fail('The node did not send this part of the web UI: try again in a moment');
        },
      );
    }
  });
</script>

{#if moves.all.length > 0}
  <section aria-label="Moves">
    <ul>
      {#each moves.all as move (move.id)}
        <li>
          <span>
            <strong aria-live="polite" class={{ bad: move.state === 'undone' }}>{headline(move)}.</strong>
            {#if move.state === 'running' && move.waiting}The move waits.{:else if move.state === 'undone'}The move was rolled back.{:else}{amount(move) || report(move)}{/if}
          </span>
          <button aria-label="Details of the move of {move.name}" onclick={() => (moves.opened = move.id)}>Details</button>
        </li>
      {/each}
    </ul>
    {#if moves.all.some(({ state }) => state !== 'running')}
      <IconButton icon={X} label="Close the moves that have ended" onclick={() => moves.forget()} />
    {/if}
  </section>
{/if}

{#if dialogs && moves.question}
  {#key moves.question}<dialogs.MoveDialog subject={moves.question} />{/key}
{:else if dialogs && opened}
  <dialogs.ProgressDialog move={opened} />
{/if}

<style>
  section {
    display: flex;
    gap: 0.5rem;
    align-items: start;
    padding: 0.15rem var(--gutter);
    background: var(--chosen);
    border-bottom: 1px solid var(--line);
  }

  section > :global(button) {
    margin-top: 0.25rem;
  }

  ul {
    flex: 1;
    max-height: 22dvh;
    padding: 0;
    margin: 0;
    overflow: auto;
  }

  li {
    display: flex;
    gap: 0.75rem;
    align-items: center;
    justify-content: space-between;
    padding: var(--space-1) 0;
    overflow-wrap: anywhere;
  }

  li button {
    flex: none;
  }
</style>
