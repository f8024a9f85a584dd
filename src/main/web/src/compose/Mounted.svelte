<!-- The mounted files that the editor cannot show: they are no text, too large, or part of a whole folder. -->
<script lang="ts">
  import Upload from '@lucide/svelte/icons/upload';
  import { node } from '../api/node.svelte';
  import { bytes, count } from '../shared/format';
  import IconButton from '../shared/IconButton.svelte';
  import Warning from '../shared/Warning.svelte';
  import { snapshotsIn } from './files';
  import type { Project } from './project.svelte';

  interface Row {
    root: string;
    /** Its path below the mounted one. */
    name: string;
    path: string;
    type: string;
    size: number;
    content: string;
  }

  let { project }: { project: Project } = $props();

  /** Enough to look through. The box narrows the rest. */
  const MOST = 50;

  /** A snapshot never changes. */
  const known = new Map<string, Row[]>();

  let rows = $state.raw<(Row & { isNew: boolean })[]>([]);
  let search = $state('');
  let error = $state('');
  let sending = $state('');
  let picker = $state<HTMLInputElement>();
  let chosen: Row;

  /** A text, so that typing in another file asks for nothing. */
  const ids = $derived(JSON.stringify([snapshotsIn(project.files), snapshotsIn(project.saved)]));
  const found = $derived(rows.filter(({ path }) => path.includes(search.trim())));

  async function read(snapshots: Record<string, string>): Promise<Row[]> {
    for (const id of Object.values(snapshots).filter((each) => !known.has(each))) {
      known.set(id, (await node.json<{ entries: Row[] }>(project.path(`snapshots/${encodeURIComponent(id)}`))).entries.filter(({ type }) => type === 'FILE'));
    }
    return Object.entries(snapshots).flatMap(([root, id]) => known.get(id)!.map((entry) => ({ ...entry, root, path: (root + entry.name).replace(/^\.\//, '') })));
  }

  $effect(() => {
    void node.returns;
    const [now = {}, before = {}] = JSON.parse(ids) as Record<string, string>[];
    let isCurrent = true;
    const timer = setTimeout(async () => {
      try {
        const saved = new Map((await read(before)).map(({ path, content }) => [path, content]));
        const all = await read(now);
        if (isCurrent) {
          [rows, error] = [all.map((row) => ({ ...row, isNew: saved.get(row.path) !== row.content })), ''];
        }
      } catch (failure) {
        error = (failure as Error).message;
      }
    });
    return () => ((isCurrent = false), clearTimeout(timer));
  });

  async function replace(file?: File): Promise<void> {
    if (file) {
      [sending, error] = [chosen.path, ''];
      await project.upload(file, chosen.root, chosen.name).catch((failure: Error) => (error = failure.message));
      sending = picker!.value = '';
    }
  }
</script>

{#if rows.length > 0 || error}
  <section class="card" aria-label="Other mounted files">
    <div class="bar">
      <h2>Other mounted files</h2>
      <span class="soft">{count(rows.length, 'file')}, {bytes(rows.reduce((sum, { size }) => sum + size, 0))}</span>
      {#if rows.length > MOST}<input class="push" type="search" aria-label="Search the mounted files" placeholder="Search" bind:value={search} />{/if}
    </div>
    {#if error}<Warning tone="bad" text={error} />{/if}
    <ul>
      {#each found.slice(0, MOST) as row (`${row.root} ${row.name}`)}
        <li>
          <span class="mono">{row.path}</span>
          {#if sending === row.path}<progress aria-label="Upload"></progress>{:else if row.isNew}<span class="badge warn">not deployed yet</span>{/if}
          <span class="soft size">{bytes(row.size)}</span>
          <IconButton icon={Upload} label="Replace {row.path}" disabled={sending !== ''} onclick={() => ((chosen = row), picker?.click())} />
        </li>
      {/each}
    </ul>
    {#if found.length > MOST}<span class="soft">These are the first {MOST}. Search for the others.</span>{/if}
    <input type="file" hidden bind:this={picker} onchange={({ currentTarget }) => replace(currentTarget.files?.[0])} />
  </section>
{/if}

<style>
  ul {
    padding: 0;
    margin: 0;
  }

  li {
    display: flex;
    gap: var(--space-2);
    align-items: center;
    overflow-wrap: anywhere;
  }

  .size {
    flex: none;
    margin-left: auto;
  }
</style>
