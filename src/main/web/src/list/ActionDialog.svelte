<script lang="ts">
  import { keyOf } from '../data/key';
  import { copy } from '../shared/copy';
  import Dialog from '../shared/Dialog.svelte';
  import { count } from '../shared/format';
  import Warning from '../shared/Warning.svelte';
  import { ACTIONS, actions, commandFor } from './actions.svelte';
  import { backup } from './backup.svelte';
  import Unfinished from './Unfinished.svelte';

  /** Past this, one types the number, so that nobody deletes a screen by habit. */
  const EASY = 10;

  const ALIVE = ['running', 'restarting', 'paused'];

  const question = $derived(actions.question);
  const work = $derived(actions.work);
  const running = $derived(question?.containers.filter(({ state }) => ALIVE.includes(state)).length ?? 0);
  const mustType = $derived(question?.name === 'delete' && question.containers.length > EASY);

  let withVolumes = $state(false);
  let typed = $state('');
  let image = $state('');

  const fields = $derived.by<Record<string, unknown>>(() => {
    if (question?.name === 'delete') {
      return { force: running > 0, volumes: withVolumes };
    }
    return question?.name === 'update' && image.trim() ? { image: image.trim() } : {};
  });

  function close(): void {
    actions.question = undefined;
    withVolumes = false;
    typed = '';
    image = '';
  }

  function confirm(): void {
    if (question) {
      void actions.run(question.name, question.containers, fields);
    }
    close();
  }
</script>

{#if question}
  {const { name, containers } = $derived(question)}
  {const label = $derived(`${ACTIONS[name].verb} ${count(containers.length, 'container')}`)}
  <Dialog title="{label}?" onclose={close}>
    {#if question.note}<Warning text={question.note} />{/if}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <ul tabindex="0">
      {#each containers as { containerId, name: called, dockerInstance } (keyOf({ dockerInstance, containerId }))}
        <li><strong>{called}</strong> <span class="soft">on {dockerInstance}</span></li>
      {/each}
    </ul>
    {#if name === 'delete'}
      {#if running > 0}
        <Warning text="{count(running, 'running container')} will be killed first." />
      {/if}
      <label class="check"><input type="checkbox" bind:checked={withVolumes} /> Also remove their anonymous volumes, with the data in them</label>
      {#if mustType}
        <label>Type {containers.length} to confirm <input inputmode="numeric" size="6" bind:value={typed} /></label>
      {/if}
    {/if}
    {#if name === 'update'}
      <p>
        {containers.length === 1 ? 'It gets' : 'One after the other, they get'} the newest image of the same tag, and {containers.length === 1
          ? 'keeps its'
          : 'keep their'} settings and volumes. If a new container does not run, the old one comes back.
      </p>
      <label>Another image <input autocomplete="off" spellcheck="false" placeholder={containers[0]?.image} bind:value={image} /></label>
    {/if}
    {#snippet buttons()}
      <button onclick={() => copy(commandFor(name, containers, fields))}>Copy as command</button>
      <button
        class={name === 'delete' || name === 'kill' ? 'danger' : 'main'}
        disabled={mustType && typed.trim() !== String(containers.length)}
        onclick={confirm}>{label}</button
      >
    {/snippet}
  </Dialog>
{/if}

<Unfinished />

{#if backup.opened}<backup.opened.Dialog {...backup.opened.subject} onclose={() => (backup.opened = undefined)} />{/if}

{#if work}
  <section class="work" aria-label="Progress">
    {#if work.isOver}
      {const skipped = $derived(work.failures.filter(({ isSkipped }) => isSkipped).length)}
      <p><strong>{ACTIONS[work.name].verb}: {work.failures.length - skipped} of {work.total} failed{skipped > 0 ? `, ${skipped} skipped` : ''}</strong></p>
      <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
      <ul tabindex="0">
        {#each work.failures as { container, reason } (keyOf(container))}
          <li><strong>{container.name}</strong> <span class="soft">on {container.dockerInstance}</span>: {reason}</li>
        {/each}
      </ul>
      <div class="bar">
        <button class="main" onclick={() => actions.retry()}>
          Try {work.failures.length === 1 ? 'this one' : `these ${work.failures.length}`} again
        </button>
        <button onclick={() => (actions.work = undefined)}>Close</button>
      </div>
    {:else}
      <label>
        {ACTIONS[work.name].verb}: {work.done} of {work.total}
        <progress max={work.total} value={work.done}></progress>
      </label>
      <div class="bar">
        <span class="soft">Keep this tab open until the end.</span>
        <button class="push" onclick={() => actions.stopHere()}>Stop here</button>
      </div>
    {/if}
  </section>
{/if}

<style>
  ul {
    max-height: 14rem;
    padding-left: 1.2rem;
    margin: var(--space-3) 0;
    overflow: auto;
    overflow-wrap: anywhere;
  }

  p {
    margin: 0 0 0.5rem;
  }

  .check {
    display: flex;
    gap: 0.5rem;
    align-items: center;
    margin: var(--space-3) 0 var(--space-2);
  }

  .work {
    position: fixed;
    bottom: 4.5rem;
    left: 1rem;
    z-index: 4;
    width: min(34rem, calc(100vw - 2rem));
    padding: 0.9rem;
    background: var(--raised);
    border: 1px solid var(--line);
    border-radius: var(--round);
    box-shadow: var(--shadow);
  }

  progress {
    width: 100%;
    accent-color: var(--accent);
  }
</style>
