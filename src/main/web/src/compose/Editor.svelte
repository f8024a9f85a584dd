<script lang="ts">
  import Download from '@lucide/svelte/icons/download';
  import Eye from '@lucide/svelte/icons/eye';
  import FilePlus from '@lucide/svelte/icons/file-plus';
  import FolderOpen from '@lucide/svelte/icons/folder-open';
  import Trash from '@lucide/svelte/icons/trash';
  import { tick } from 'svelte';
  import Dialog from '../shared/Dialog.svelte';
  import IconButton from '../shared/IconButton.svelte';
  import { notices } from '../shared/notices.svelte';
  import { saveFile } from '../shared/save';
  import Warning from '../shared/Warning.svelte';
  import CodeEditor from './CodeEditor.svelte';
  import { concealed, isConfidential } from './conceal';
  import { convert, isDockerRun } from './docker-run';
  import { placeOf, textOf } from './files';
  import Mounted from './Mounted.svelte';
  import type { Mistake } from './outline';
  import type { Project } from './project.svelte';

  let { project, mistake }: { project: Project; mistake?: Mistake } = $props();

  let chosen = $state('');
  let newName = $state<string>();
  let code = $state<CodeEditor>();
  /** What the last conversion of a command has left out. */
  let left = $state.raw<string[]>();
  let picker: HTMLInputElement;
  let revealed = $state<Record<string, boolean>>({});

  const names = $derived(Object.keys(project.files));
  const name = $derived(names.includes(chosen) ? chosen : (names[0] ?? ''));
  const text = $derived(project.files[name] ?? '');
  const isHidden = $derived(!revealed[name] && Boolean(project.saved[name]?.trim()) && isConfidential(name, project.files));
  const isCommand = $derived(/\.ya?ml$/.test(name) && isDockerRun(text));
  const hint = $derived(name.includes('.env') ? 'NAME=value' : name === names[0] ? 'Paste a compose file or a docker run command, or drop files here.' : '');

  export async function add(file: string): Promise<void> {
    newName = undefined;
    await project.add(file).catch((failure: Error) => notices.fail(failure.message));
    chosen = file;
  }

  export async function show(): Promise<void> {
    if (mistake) {
      chosen = mistake.file;
      revealed[chosen] = true;
      await tick();
      code?.goTo(mistake.line);
    }
  }

  function change(typed: string, isPasted: boolean): void {
    project.files[name] = typed;
    left = left?.length && typed.includes('# Not converted') ? left : undefined;
    if (isPasted && isCommand) {
      convertCommand();
    }
  }

  function convertCommand(): void {
    try {
      ({ text: project.files[name], left } = convert(text));
    } catch (failure) {
      notices.fail((failure as Error).message);
    }
  }

  async function open(files: File[]): Promise<void> {
    for (const file of files) {
      try {
        // compose reads a YAML or env file itself, and can mount any other one
        const content = await textOf(file).catch((failure: unknown) => (/\.(ya?ml|env)$/.test(file.name) ? Promise.reject(failure) : undefined));
        if (content === undefined) {
          await project.upload(file, file.name);
        } else {
          await add(placeOf(file.name, content, project.files));
          project.files[chosen] = content;
        }
      } catch (failure) {
        notices.fail((failure as Error).message);
      }
    }
    picker.value = '';
  }

  function drop(event: DragEvent): void {
    if (event.dataTransfer?.files.length) {
      event.preventDefault();
      event.stopPropagation();
      void open([...event.dataTransfer.files]);
    }
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    void add((newName ?? '').trim().replace(/^\.\//, ''));
  }
</script>

<div class="editor">
  <div class="bar" role="group" aria-label="Files">
    {#each names as each (each)}
      <button class={['mono', { bad: each === mistake?.file }]} aria-pressed={each === name} onclick={() => (chosen = each)}><span class="cut">{each}</span></button>
    {/each}
    <IconButton icon={FilePlus} label="Add a file" onclick={() => (newName = names.includes('.env') ? '' : '.env')} />
    <span class="push">
      {#if name !== names[0] && !(project.isOnHost && name in project.saved)}
        <IconButton icon={Trash} label="Remove {name}" onclick={() => delete project.files[name]} />
      {/if}
      <IconButton icon={Download} label="Download {name}" disabled={!text} onclick={() => saveFile(name, new Blob([text], { type: 'application/octet-stream' }))} />
      <IconButton icon={FolderOpen} label="Open files" onclick={() => picker.click()} />
    </span>
    <input type="file" multiple hidden bind:this={picker} onchange={() => open([...(picker.files ?? [])])} />
  </div>
  {#if isCommand}
    <Warning tone="info" text="This is a docker run command.">{#snippet actions()}<button onclick={convertCommand}>Convert to a compose file</button>{/snippet}</Warning>
  {:else if left}
    <div role="status">
      <Warning tone={left.length > 0 ? 'warn' : 'good'} text={left.length > 0 ? `The command is now a compose file. Not converted: ${left.join('; ')}` : 'The command is now a compose file, with all its flags.'} />
    </div>
  {/if}
  {#if isHidden}
    <div class="card">
      <pre>{concealed(name, text, project.files).trimEnd()}</pre>
      <div><button onclick={() => (revealed[name] = true)}><Eye /> Show and edit the values</button></div>
    </div>
  {:else}
    <div class="text" role="presentation" style:--lines={text.split('\n').length} ondropcapture={drop}>
      <CodeEditor bind:this={code} {name} {text} {hint} mistake={mistake?.file === name ? mistake : undefined} onchange={change} />
    </div>
  {/if}
  <Mounted {project} />
</div>

{#if newName !== undefined}
  <Dialog title="Add a file" onclose={() => (newName = undefined)}>
    <form id="new-file" onsubmit={submit}>
      <label>Path in the folder of the project <input data-first required bind:value={newName} spellcheck="false" autocapitalize="off" /></label>
    </form>
    {#snippet buttons()}<button class="main" form="new-file">Add</button>{/snippet}
  </Dialog>
{/if}

<style>
  .editor {
    display: flex;
    flex-direction: column;
    gap: var(--space-2);
  }

  /* on a narrow screen, the plan follows below, so a short file takes only the room of its lines */
  .text {
    height: clamp(7rem, var(--lines) * 1.5rem + 2.5rem, 55dvh);
  }

  @media (width >= 60rem) {
    .text {
      height: max(20rem, 100dvh - var(--around, 16.5rem) - 2.5rem);
    }

    .text:not(:last-child) {
      height: max(16rem, 100dvh - 30rem);
    }
  }

  pre {
    line-height: 1.6;
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }

  button {
    max-width: 100%;
  }

  [aria-pressed='true'] {
    background: var(--chosen);
    border-color: var(--accent);
  }

  label {
    display: grid;
    gap: var(--space-1);
  }
</style>
