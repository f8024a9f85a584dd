<script lang="ts">
  import { onDestroy } from 'svelte';
  import { node } from '../api/node.svelte';
  import { addressOf } from '../compose/link';
  import Field from '../create/Field.svelte';
  import { nodes } from '../data/nodes.svelte';
  import FormDialog from '../objects/FormDialog.svelte';
  import NodeField from '../objects/NodeField.svelte';
  import { projects } from '../projects/projects.svelte';
  import { bytes } from '../shared/format';
  import Warning from '../shared/Warning.svelte';
  import { type Manifest, manifestOf } from './archive';
  import { upload } from './upload';

  interface Restored {
    dockerInstance: string;
    volumes: string[];
    folders?: string[];
    warnings?: string[];
    complete?: boolean;
    started?: boolean;
    /** The containers that have loaded their dumps. */
    loaded?: string[];
    /** The volume with the data that was replaced. */
    former?: string;
  }

  let { onclose }: { onclose: () => void } = $props();

  const leaving = new AbortController();

  let chosen = $state.raw<{ file: File; manifest: Manifest }>();
  let refusal = $state('');
  let host = $state(node.name);
  let mode = $state<'start' | 'replace' | 'copy' | 'data'>('data');
  let copy = $state('');
  let sent = $state<number>();
  let restored = $state.raw<Restored>();

  const original = $derived(chosen?.manifest.project?.name);
  const dumps = $derived(chosen?.manifest.dumps?.map(({ container }) => container) ?? []);
  const name = $derived(mode === 'copy' ? copy : (original ?? ''));
  const exists = (project?: string) => projects.all.some((each) => each.name === project && each.members.length > 0);

  onDestroy(() => leaving.abort());

  async function choose(file?: File): Promise<void> {
    [chosen, refusal] = [undefined, ''];
    try {
      chosen = file && { file, manifest: await manifestOf(file) };
      [mode, copy] = [!original ? 'data' : exists(original) ? 'copy' : 'start', `${original}-copy`];
      host = projects.all.find((each) => each.name === original && nodes.isUp(each.host))?.host ?? host;
    } catch {
      refusal = `${file?.name} is not a whole backup. Choose a tar archive of “Back up” or “dockermod backups create”, and unpack or decrypt it first if you have packed it.`;
    }
  }

  async function restore(): Promise<void> {
    // a node that does not know `as` must not start the original
    const query = new URLSearchParams({ node: host, ...{ start: { start: 'true' }, replace: { replace: 'true' }, copy: { as: copy }, data: { folders: 'true' } }[mode] });
    // the cluster knows the home of the project, also after the loss of a host
    if (mode === 'replace') {
      query.delete('node');
    }
    sent = 0;
    try {
      restored = await upload<Restored>(`/cluster/backups/restore?${query}`, chosen!.file, (size) => (sent = size), leaving.signal);
    } finally {
      sent = undefined;
      void projects.load();
    }
  }
</script>

<svelte:window onbeforeunload={(event) => void (sent !== undefined && event.preventDefault())} />

{#snippet contents(volumes: string[], folders: string[] = [])}
  {#if volumes.length > 0}<p><span class="soft">Volumes:</span> {volumes.join(', ')}</p>{/if}
  {#if folders.length > 0}<p><span class="soft">Folders:</span> {folders.join(', ')}</p>{/if}
{/snippet}

<FormDialog title="Restore a backup" action={restored ? '' : 'Restore'} disabled={!chosen} onsubmit={restore} {onclose}>
  {#if restored}
    {const { dockerInstance, volumes, folders, warnings = [], complete, started, loaded = [], former } = $derived(restored)}
    <div role="status">
      {#if mode !== 'data' && !started}
        <Warning tone="bad" text="{name} has not started on {dockerInstance}. Only what is listed here is restored." />
      {:else if complete === false}
        <Warning text="{started ? `${name} has started, but the` : 'The'} restore on {dockerInstance} is incomplete." />
      {:else}
        <Warning tone="good" text={started ? `${name} runs on ${dockerInstance}.` : `The data are restored on ${dockerInstance}.`} />
      {/if}
    </div>
    {@render contents(volumes, folders)}
    {#if loaded.length > 0}<p><span class="soft">Dumps loaded into:</span> {loaded.join(', ')}</p>{/if}
    {#each warnings as text, i (i)}<Warning tone={complete === false ? 'warn' : 'info'} {text} />{/each}
    {#if former}<p>The former data stays in the volume {former} until you remove it. To return to it, run <code>dockermod backups restore --undo {former}</code>.</p>{/if}
    {#if started}<p><a href={addressOf({ name, host: dockerInstance })} onclick={onclose}>Open {name}</a></p>{/if}
  {:else}
    <Field title="Archive">
      {#snippet children(control)}<input {...control} type="file" required accept=".tar" onchange={({ currentTarget }) => choose(currentTarget.files?.[0])} />{/snippet}
    </Field>
    {#if refusal}<Warning tone="bad" text={refusal} />{/if}
    {#if chosen}
      {const { manifest, file } = $derived(chosen)}
      {@render contents(manifest.volumes?.map(({ Name }) => Name) ?? [], manifest.folders)}
      {#if dumps.length > 0}<p><span class="soft">Dumps of:</span> {dumps.join(', ')}</p>{/if}
      {#if manifest.complete === false}<Warning text="This backup is incomplete." open>{#each manifest.errors ?? [] as line, i (i)}<p>{line}</p>{/each}</Warning>{/if}
      {#if original}
        <label class="choice"><input type="radio" name="mode" value="start" bind:group={mode} /> Restore {original}, and start it</label>
        <label class="choice"><input type="radio" name="mode" value="replace" bind:group={mode} /> Replace the containers and the data of {original}</label>
        <label class="choice"><input type="radio" name="mode" value="copy" bind:group={mode} /> Start an isolated copy under another name</label>
        <label class="choice"><input type="radio" name="mode" value="data" bind:group={mode} /> Restore only the volumes and folders</label>
      {/if}
      {#if mode === 'data' && dumps.length > 0}<Warning text="This loads no dump, so the databases stay empty. The result names the commands that load them." />{/if}
      <div class="pair">
        {#if mode === 'copy'}
          <Field title="Name of the copy">
            {#snippet children(control)}<input {...control} required bind:value={copy} spellcheck="false" autocapitalize="off" />{/snippet}
          </Field>
        {/if}
        {#if mode !== 'replace'}<NodeField bind:value={host} />{/if}
      </div>
      <p class="soft">
        {#if mode === 'copy'}
          The copy has no published port, no domain, no failover, and no way out of its networks.
        {:else if mode === 'replace'}
          {original} is down meanwhile. Its data is set aside, and comes back if the restore fails.
        {:else}
          This replaces nothing, so it is refused if a volume with one of these names exists.
        {/if}
      </p>
      {#if sent !== undefined}
        <p class="bar">
          <progress aria-label="Restore" max={file.size} {...sent < file.size && { value: sent }}></progress>
          {sent < file.size ? `${bytes(sent)} of ${bytes(file.size)} sent` : mode === 'data' ? 'Checking the data …' : `Checking the data, and starting ${name} …`}
        </p>
      {/if}
    {/if}
  {/if}
</FormDialog>
