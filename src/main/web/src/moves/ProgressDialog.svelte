<script lang="ts">
  import { tick } from 'svelte';
  import Dialog from '../shared/Dialog.svelte';
  import { count, person, timeOfDay } from '../shared/format';
  import { notices } from '../shared/notices.svelte';
  import MoveWarnings from './MoveWarnings.svelte';
  import { moves } from './moves.svelte';
  import { amount, headline, report } from './texts';
  import type { Move } from './types';

  let { move }: { move: Move } = $props();

  let isBusy = $state(false);
  let isCancelled = $state(false);
  let isClean = $state(false);
  let error = $state('');
  let status: HTMLElement;

  const mayCancel = $derived(move.state === 'running' && !isCancelled && ['preparing', 'copying', 'starting'].includes(move.step));

  /** The keyboard must not lose its place when its button goes. */
  $effect(() => {
    void [mayCancel, isBusy];
    void tick().then(() => status?.isConnected && !document.activeElement?.matches('dialog :not(:disabled)') && status.focus());
  });

  async function send(request: Promise<void>): Promise<boolean> {
    const { name } = move;
    isBusy = true;
    error = await request.then(() => '', (failure: Error) => failure.message);
    isBusy = false;
    if (error && !moves.opened) {
      notices.fail(`${name}: ${error}`);
    }
    return !error;
  }

  function close(): void {
    moves.forget(moves.opened ?? '');
    moves.opened = undefined;
  }
</script>

<Dialog title={headline(move)} cancel="Close" onclose={close}>
  <p role="status" tabindex="-1" class={{ bad: move.state === 'undone' }} bind:this={status}>
    {report(move)}
    {#if move.state === 'running' && move.waiting}<span class="warn">{move.waiting}</span>{/if}
    {#if isClean}The old volumes are deleted.{/if}
  </p>
  {#if move.state === 'running'}
    {#if amount(move)}
      <label>{amount(move)} <progress max={move.totalBytes} value={move.bytes}></progress></label>
    {:else}
      <progress aria-label="Progress"></progress>
    {/if}
    <p class="soft">{person(move.by)} began the move at {timeOfDay(move.began)}. It goes on if you close this page.</p>
  {/if}
  <MoveWarnings warnings={move.warnings} />
  {#if move.state !== 'running' && move.oldVolumes.length > 0}
    <p>{move.state === 'moved' ? move.from : move.to} keeps {count(move.oldVolumes.length, 'old volume')}:</p>
    <ul>{#each move.oldVolumes as volume (volume)}<li>{volume}</li>{/each}</ul>
    <p>Check {move.name} before you delete them: you cannot get their data back. The button also deletes those of earlier moves of {move.name}.</p>
    <p><button class="danger" disabled={isBusy} onclick={async () => (isClean = await send(moves.clean(move)))}>Delete the old volumes</button></p>
  {/if}
  {#if error}<p class="bad" role="alert">{error}</p>{/if}
  {#snippet buttons()}
    {#if mayCancel}<button disabled={isBusy} onclick={async () => (isCancelled = await send(moves.cancel(move)))}>Cancel the move</button>{/if}
  {/snippet}
</Dialog>

<style>
  p,
  ul {
    margin: 0 0 0.5rem;
    overflow-wrap: anywhere;
    outline: none;
  }

  ul {
    padding-left: 1.2rem;
  }

  progress {
    width: 100%;
    accent-color: var(--accent);
  }
</style>
