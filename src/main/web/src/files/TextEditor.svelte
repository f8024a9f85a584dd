<script module lang="ts">
  import { SvelteMap } from 'svelte/reactivity';

  /** The unsaved texts, with the texts from which they began. They outlive a visit to another screen. */
  const drafts = new SvelteMap<string, { before: string; text: string }>();

  addEventListener('beforeunload', (event) => void ([...drafts.values()].some(({ before, text }) => before !== text) && event.preventDefault()));
</script>

<script lang="ts">
  import Pencil from '@lucide/svelte/icons/pencil';
  import { notices } from '../shared/notices.svelte';
  import Warning from '../shared/Warning.svelte';
  import { open, type Opened, type Source, write } from './files';

  let { source, file, onsaved }: { source: Source; file: Opened; onsaved: () => void } = $props();

  let error = $state('');
  let isOutdated = $state(false);
  let isBusy = $state(false);

  const key = $derived(JSON.stringify([source, file.path]));
  const draft = $derived(drafts.get(key));
  const text = $derived(file.text ?? '');

  async function save(mayOverwrite: boolean): Promise<void> {
    const [saved, to, { path }, { before, text }] = [key, source, file, draft!];
    [isBusy, error, isOutdated] = [true, '', false];
    try {
      if (!mayOverwrite) {
        const now = await open(to, path);
        isOutdated = now.text !== before || !now.isEditable;
      }
      if (!isOutdated) {
        await write(to, path, new Blob([text]), true);
        notices.say(`Saved ${path}`);
        if (drafts.get(saved)?.text === text) {
          drafts.delete(saved);
          onsaved();
        } else if (drafts.has(saved)) {
          // the person has typed on meanwhile
          drafts.set(saved, { ...drafts.get(saved)!, before: text });
        }
      }
    } catch (failure) {
      error = (failure as Error).message;
    }
    isBusy = false;
  }

  function discard(): void {
    drafts.delete(key);
    onsaved();
  }
</script>

{#if draft}
  <div class="bar">
    <button class="main" disabled={isBusy || draft.text === draft.before} onclick={() => save(false)}>{isBusy ? 'Saving …' : 'Save'}</button>
    <button disabled={isBusy} onclick={discard}>{draft.text === draft.before ? 'Cancel' : 'Discard changes'}</button>
    <span class="soft">The file keeps its owner and mode.</span>
  </div>
  {#if error}<Warning tone="bad" text={error} />{/if}
  {#if isOutdated}
    <Warning tone="bad" text="The file has changed since you opened it, so nothing was saved.">
      {#snippet actions()}<button onclick={() => save(true)}>Overwrite</button>{/snippet}
    </Warning>
  {/if}
  <div class="editor">
    {#await import('../compose/CodeEditor.svelte') then { default: CodeEditor }}
      <CodeEditor name={file.path} text={draft.text} onchange={(typed) => drafts.set(key, { before: draft.before, text: typed })} />
    {/await}
  </div>
{:else}
  <div class="bar">
    <button disabled={!file.isEditable} onclick={() => drafts.set(key, { before: text, text })}><Pencil /> Edit</button>
    <span class="soft">{!file.isEditable ? 'Only files in plain UTF-8 of up to 256 KiB can be edited here.' : text ? '' : 'This file is empty.'}</span>
  </div>
  {#if text}<pre class="panel">{text}</pre>{/if}
{/if}

<style>
  .editor {
    height: max(16rem, 100dvh - 20rem);
  }

  pre {
    padding: var(--space-3);
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
</style>
