<script lang="ts">
  import Download from '@lucide/svelte/icons/download';
  import File from '@lucide/svelte/icons/file';
  import FileSymlink from '@lucide/svelte/icons/file-symlink';
  import Folder from '@lucide/svelte/icons/folder';
  import { bytes, exact, number } from '../shared/format';
  import IconButton from '../shared/IconButton.svelte';
  import type { Entry } from './files';

  interface Props {
    entries: Entry[];
    linkTo: (name: string) => string;
    ondownload: (entry: Entry) => void;
  }

  let { entries, linkTo, ondownload }: Props = $props();

  const STEP = 500;

  let shown = $state(STEP);

  const names = new Intl.Collator(undefined, { numeric: true });
  const sorted = $derived([...entries].sort((a, b) => Number(b.type === 'folder') - Number(a.type === 'folder') || names.compare(a.name, b.name)));
</script>

<table class="panel fitted">
  <thead>
    <tr><th>Name</th><th>Size</th><th>Modified</th><th>Owner and mode</th><th><span class="unseen">Actions</span></th></tr>
  </thead>
  <tbody>
    {#each sorted.slice(0, shown) as entry (entry.name)}
      {const Icon = $derived(entry.type === 'folder' ? Folder : entry.type === 'link' ? FileSymlink : File)}
      <tr>
        <td class="long">
          <span class="soft icon"><Icon /></span>
          <a href={linkTo(entry.name)}>{#if entry.type === 'folder'}<strong>{entry.name}/</strong>{:else}{entry.name}{/if}</a>
          {#if entry.target}<span class="soft">links to {entry.target}</span>{/if}
        </td>
        <td>{entry.size === undefined ? '' : bytes(entry.size)}</td>
        <td class="soft">{entry.modified ? exact(entry.modified * 1000) : ''}</td>
        <td class="soft mono">{entry.owner} {entry.mode}</td>
        <td>{#if entry.type !== 'other'}<IconButton icon={Download} label="Download {entry.name}" onclick={() => ondownload(entry)} />{/if}</td>
      </tr>
    {/each}
  </tbody>
</table>
{#if entries.length > shown}<button onclick={() => (shown += STEP)}>Show more of the {number(entries.length)} entries</button>{/if}

<style>
  @media (width > 60rem) {
    td {
      padding-block: var(--space-1);
    }
  }

  .icon {
    margin-right: var(--space-1);
  }
</style>
