<script lang="ts">
  import Download from '@lucide/svelte/icons/download';
  import Upload from '@lucide/svelte/icons/upload';
  import { onDestroy } from 'svelte';
  import { node } from '../api/node.svelte';
  import { containers } from '../data/containers.svelte';
  import { nodes } from '../data/nodes.svelte';
  import Dialog from '../shared/Dialog.svelte';
  import { bytes, count } from '../shared/format';
  import { notices } from '../shared/notices.svelte';
  import PageHeading from '../shared/PageHeading.svelte';
  import { route } from '../shared/route.svelte';
  import Warning from '../shared/Warning.svelte';
  import Entries from './Entries.svelte';
  import { download, type Entry, HostLost, inside, LARGEST_UPLOAD, LONGEST_TEXT, open, type Opened, type Source, write } from './files';
  import TextEditor from './TextEditor.svelte';

  let { source, name }: { source: Source; name: string } = $props();

  let opened = $state.raw<Opened>();
  let error = $state('');
  let readings = $state(0);
  let transfer = $state.raw<AbortController>();
  let progress = $state('');
  /** The files that wait for the permission to replace others. */
  let question = $state.raw<File[]>();
  let picker: HTMLInputElement;
  let trail: HTMLElement;

  const path = $derived(route.query.get('path') || '/');
  const steps = $derived((opened?.path ?? path).split('/').filter(Boolean));
  const size = $derived(opened?.size ?? opened?.entries?.reduce((sum, entry) => sum + (entry.size ?? 0), 0) ?? 0);
  let typed = $derived(path);

  const linkTo = (to: string) => `?${new URLSearchParams({ ...Object.fromEntries(route.query), path: to })}`;
  const mayExist = (file: File) => !opened?.complete || opened.entries?.some((entry) => entry.name === file.name);

  $effect(() => {
    void [readings, node.returns];
    const leaving = new AbortController();
    // a link goes with its folder, and a disabled button loses the focus
    if (document.activeElement?.closest('table, .upload') || document.activeElement === document.body) {
      trail.focus();
    }
    opened = undefined;
    error = '';
    open(source, path, leaving.signal).then(
      (answer) => leaving.signal.aborted || (opened = answer),
      (failure: Error) => leaving.signal.aborted || (error = failure.message),
    );
    return () => leaving.abort();
  });

  /** A browser that still sends an upload does not read the node's error, and would wait. */
  $effect(() => {
    const host = 'node' in source ? source.node : containers.get(source.container)?.dockerInstance;
    if (transfer && host && nodes.find(host)?.state === 'lost') {
      transfer.abort(new HostLost(`${host} is lost. Try it again when it is back.`));
    }
  });

  onDestroy(() => transfer && notices.say('The transfer goes on while this tab is open'));

  /** Runs one transfer at a time, and returns whether it succeeded. */
  async function run(title: string, work: (signal: AbortSignal) => Promise<void>): Promise<boolean> {
    if (transfer) {
      notices.say('Another transfer is still under way: wait until it has ended');
      return false;
    }
    transfer = new AbortController();
    const { signal } = transfer;
    progress = `${title} …`;
    try {
      await work(signal);
      return true;
    } catch (failure) {
      if (signal.reason instanceof HostLost) {
        notices.fail(`${title}: ${signal.reason.message}`);
      } else if (!signal.aborted) {
        notices.fail(`${title}: ${(failure as Error).message}`);
      }
      return false;
    } finally {
      transfer = undefined;
    }
  }

  function save(from: string, entry: Pick<Entry, 'name' | 'size'>): void {
    const title = `Download ${entry.name}`;
    void run(title, (signal) => download(source, from, entry, signal, (done) => (progress = `${title}: ${bytes(done)}`)));
  }

  function picked(): void {
    const files = [...(picker.files ?? [])];
    picker.value = '';
    const large = files.find((file) => file.size > LARGEST_UPLOAD);
    if (large) {
      notices.fail(`${large.name} is larger than 100 MiB, so the web UI uploaded nothing. Copy it with “docker cp”.`);
    } else if (files.some(mayExist)) {
      question = files;
    } else {
      void send(files, false);
    }
  }

  async function send(files: File[], mayReplace: boolean): Promise<void> {
    const [to, folder] = [source, path];
    question = undefined;
    let sent = 0;
    for (const file of files) {
      if (!(await run(`Upload ${file.name}`, (signal) => write(to, inside(folder, file.name), file, mayReplace, signal)))) {
        break;
      }
      sent++;
    }
    if (sent > 0) {
      notices.say(`${sent} of ${count(files.length, 'file')} uploaded to ${folder}`);
      readings++;
    }
  }

  function go(event: SubmitEvent): void {
    event.preventDefault();
    route.go(linkTo(typed));
    readings++;
  }
</script>

<svelte:window onbeforeunload={(event) => void (transfer && event.preventDefault())} />

<div class="sheet">
  {#if 'volume' in source}
    {const host = $derived(source.node)}
    <PageHeading title={name} back={{ href: '/ui/volumes', label: 'Volumes' }}>{#snippet detail()}on {host}{/snippet}</PageHeading>
  {/if}
  <div class="bar">
    <form onsubmit={go}>
      <input class="mono" aria-label="Path" bind:value={typed} spellcheck="false" autocapitalize="off" />
      <button>Open</button>
    </form>
    <button disabled={!opened || opened.type === 'other'} onclick={() => save(path, { name: steps.at(-1) ?? name, size })}>
      <Download /> Download this {opened?.type === 'file' ? 'file' : 'folder'}
    </button>
    <button class="upload" disabled={!opened?.entries} onclick={() => picker.click()}><Upload /> Upload</button>
    <input type="file" multiple hidden bind:this={picker} onchange={picked} />
  </div>
  {#if transfer}<p class="bar"><progress aria-label="Transfer"></progress> {progress} <button onclick={() => transfer?.abort()}>Cancel</button></p>{/if}
  <nav class="bar" aria-label="Folders" tabindex="-1" bind:this={trail}>
    <a href={linkTo('/')}>{name}</a>
    {#each steps as step, i (i)}
      <span class="soft" aria-hidden="true">/</span>
      <a href={linkTo(`/${steps.slice(0, i + 1).join('/')}`)} aria-current={i === steps.length - 1 ? 'location' : undefined}>{step}</a>
    {/each}
  </nav>
  {#if error}
    <Warning tone="bad" text={error} />
  {:else if !opened}
    <p class="soft" role="status">Loading …</p>
  {:else if opened.entries}
    {const folder = $derived(opened.path)}
    {#if !opened.complete}
      <Warning text="Entries may be missing.">This folder has more than 5,000, very long names, or more data than Docker reads in three seconds. To open a missing one, type its path.</Warning>
    {/if}
    {#if opened.entries.length > 0}
      <Entries entries={opened.entries} linkTo={(entry) => linkTo(inside(folder, entry))} ondownload={(entry) => save(inside(folder, entry.name), entry)} />
    {:else if opened.complete}
      <p>This folder is empty.{'container' in source ? ' Docker does not show the files in /proc, /sys, /dev or a tmpfs.' : ''}</p>
    {/if}
  {:else if opened.type === 'other'}
    <p>This is a device, a pipe or a socket, so it has no content.</p>
  {:else if opened.text === undefined}
    <p>This file of {bytes(size)} is no text in UTF-8. Download it to open it, or save it as UTF-8.</p>
  {:else}
    {#if size > LONGEST_TEXT}<Warning text="These are the first {bytes(LONGEST_TEXT)} of {bytes(size)}. Download the file for the rest." />{/if}
    <TextEditor {source} file={opened} onsaved={() => readings++} />
  {/if}
</div>

{#if question}
  {const files = $derived(question)}
  <Dialog title="Replace files?" onclose={() => (question = undefined)}>
    <p>{path} {opened?.complete ? 'already has' : 'may already have'} {files.filter(mayExist).map((file) => file.name).join(', ')}. You cannot get the old content back.</p>
    {#snippet buttons()}<button class="danger" onclick={() => send(files, true)}>Replace</button>{/snippet}
  </Dialog>
{/if}

<style>
  form {
    display: flex;
    flex: 1 1 18rem;
    gap: var(--space-2);
  }

  form input {
    flex: 1;
    width: 0;
  }

  nav,
  p {
    margin: 0;
    overflow-wrap: anywhere;
    outline: none;
  }
</style>
