<script lang="ts">
  import { onDestroy } from 'svelte';
  import { node } from '../api/node.svelte';
  import FormDialog from '../objects/FormDialog.svelte';
  import { bytes } from '../shared/format';
  import { saveFile } from '../shared/save';
  import Warning from '../shared/Warning.svelte';
  import { manifestOf, receive } from './archive';

  interface Props {
    kind: 'project' | 'container' | 'volume';
    name: string;
    /** The node that has a container or a volume. A project is saved from all its hosts. */
    from?: string | undefined;
    /** The owner of a project. Without one, it belongs to the administrators. */
    owner?: string | undefined;
    onclose: () => void;
  }

  interface Preview {
    nodes: { dockerInstance: string; sources: string[]; stops: boolean; stopped?: string[] }[];
    mounts?: { container: string; path: string; copy?: string; reason?: string; database?: string }[];
    leftOut?: { path: string; reason: string }[];
    errors: string[];
  }

  let { kind, name, from, owner, onclose }: Props = $props();

  /** The cluster counts the backup only when the browser has the whole archive. */
  const HEADERS = { 'X-DockerMod-Confirms': 'true', 'X-DockerMod-Shows-Problems': 'true' };

  const leaving = new AbortController();
  const { signal } = leaving;

  let preview = $state.raw<Preview>();
  let refusal = $state('');
  let mode = $state<'stop' | 'live'>('stop');
  let received = $state<number>();
  let saved = $state.raw<{ file: string; size: number; missing: string[]; notes: string[]; problems: string[] }>();

  const body = $derived({ [kind]: name, ...(kind === 'project' ? { owner: owner || '-' } : { from }) });
  const writers = $derived(preview?.nodes.flatMap(({ stops, stopped, dockerInstance }) => (stops ? (stopped ?? [`containers on ${dockerInstance}`]) : [])) ?? []);
  /** Only a mount that a dump replaces has both a place in the archive and a reason why that is empty. */
  const dumped = $derived(preview?.mounts?.filter(({ copy, reason, database }) => database || (copy && reason)) ?? []);
  const skipped = $derived([
    ...(preview?.mounts ?? []).flatMap(({ container, path, copy, reason }) => (reason && !copy ? [`${path} of ${container}: ${reason}`] : [])),
    ...(preview?.leftOut ?? []).map(({ path, reason }) => `${path}: ${reason}`),
  ]);

  $effect(() => {
    node.json<Preview>('/cluster/backups/preview?stop=true', { method: 'POST', body, signal }).then(
      (answer) => (preview = answer),
      (failure: Error) => (refusal = failure.message),
    );
  });

  onDestroy(() => leaving.abort());

  async function save(): Promise<void> {
    const file = `${name}-${new Date().toLocaleString('sv').slice(0, 16).replace(' ', '-').replace(':', '')}.tar`;
    received = 0;
    try {
      // without a mode, the node refuses if a container has begun to write since the preview
      const response = await node.ask(`/cluster/backups${writers.length > 0 ? `?${mode}=true` : ''}`, { method: 'POST', headers: HEADERS, body, signal });
      const archive = await receive(response, (size) => (received = size));
      signal.throwIfAborted();
      const { complete, errors = [], notes = [], problems = [], note } = await manifestOf(archive);
      const named = [...new Set([...errors, ...(note ? [note] : [])])];
      const missing = complete === false && named.length === 0 ? ['Some data are missing.'] : named;
      saveFile(file, archive);
      if (missing.length === 0) {
        // if this report is lost, the cluster goes on showing the backup before
        await node.ask('/cluster/backups/result', { method: 'POST', body, patience: 10_000 }).catch(() => undefined);
      }
      saved = { file, size: archive.size, missing, notes, problems };
    } finally {
      received = undefined;
    }
  }
</script>

<svelte:window onbeforeunload={(event) => void (received !== undefined && event.preventDefault())} />

{#snippet lines(all: string[])}{#each all as line, i (i)}<p>{line}</p>{/each}{/snippet}

<FormDialog title="Back up {name}" action={saved || refusal ? '' : 'Back up'} disabled={!preview} onsubmit={save} {onclose}>
  {#if saved}
    <div role="status">
      {#if saved.missing.length > 0}
        <Warning text="{saved.file} ({bytes(saved.size)}) is incomplete." open>{@render lines(saved.missing)}</Warning>
      {:else}
        <Warning tone="good" text="{saved.file} ({bytes(saved.size)}) is complete, and goes to your downloads." />
      {/if}
      {#if saved.problems.length > 0}<Warning tone="bad" text="{name} does not run as before." open>{@render lines(saved.problems)}</Warning>{/if}
      {#each saved.notes as text, i (i)}<Warning tone="info" {text} />{/each}
    </div>
    <p class="soft">Check the file with <code>dockermod backups verify</code>, and bring it back with <em>Restore …</em> under <em>Projects</em>.</p>
  {:else if refusal}
    <Warning tone="bad" text={refusal} />
  {:else if !preview}
    <p class="soft" role="status">Looking for the data …</p>
  {:else}
    <p>Your browser downloads one tar archive, which is not encrypted{kind === 'project' ? ', with the compose files and' : ', with'}:</p>
    <ul class="panel">
      {#each preview.nodes as { dockerInstance, sources } (dockerInstance)}
        {#each sources as source (source)}<li><span>{source}</span> <span class="soft">{dockerInstance}</span></li>{/each}
      {/each}
    </ul>
    {#each dumped as { container, path, database }, i (i)}
      <p><strong>{container}</strong> keeps running. The archive has {database ? 'a consistent copy' : 'its dump in place'} of the database's files in <code>{path}</code>.</p>
    {/each}
    {#if preview.errors.length > 0}<Warning text="The backup would be incomplete." open>{@render lines(preview.errors)}</Warning>{/if}
    {#if skipped.length > 0}<Warning tone="info" text="Some paths are not saved.">{@render lines(skipped)}</Warning>{/if}
    {#if writers.length > 0}
      <p>These containers can write to the data: <strong>{writers.join(', ')}</strong></p>
      <label class="choice"><input type="radio" name="mode" value="stop" bind:group={mode} /> Stop them for the backup, and start them again</label>
      <label class="choice"><input type="radio" name="mode" value="live" bind:group={mode} /> Keep them running, which can corrupt the copy of a database</label>
      {#if dumped.length === 0}<p class="soft">A database of an official image, or with the label <code>dockermod.backup</code>, is saved while it runs.</p>{/if}
    {/if}
    {#if received !== undefined}<p class="bar"><progress aria-label="Backup"></progress> {bytes(received)} received</p>{/if}
  {/if}
</FormDialog>

<style>
  ul {
    max-height: 30dvh;
    padding: var(--space-1) var(--space-3);
    margin: 0;
    overflow: auto;
    list-style: none;
  }

  li {
    display: flex;
    gap: var(--space-3);
    justify-content: space-between;
    padding-block: var(--space-1);
  }

  li .soft {
    flex: none;
  }
</style>
