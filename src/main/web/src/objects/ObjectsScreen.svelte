<script lang="ts">
  import { untrack } from 'svelte';
  import { node } from '../api/node.svelte';
  import { moves } from '../moves/moves.svelte';
  import { copy } from '../shared/copy';
  import Dialog from '../shared/Dialog.svelte';
  import { bytes, count, number } from '../shared/format';
  import { notices } from '../shared/notices.svelte';
  import { route } from '../shared/route.svelte';
  import { Inventory, mayDelete, remove } from './inventory.svelte';
  import { KINDS, type Kind, type Row, withoutNode } from './kinds';
  import UnusedDialog from './UnusedDialog.svelte';
  import type { UsedRow } from './use';
  import Users from './Users.svelte';

  let { kind }: { kind: Kind } = $props();

  /** Enough to look through. The box narrows the rest. */
  const MOST = 500;

  const inventory = new Inventory(untrack(() => kind));
  const { title, columns, command, loss } = KINDS[inventory.kind];

  let question = $state.raw<UsedRow>();
  let isPruning = $state(false);

  const query = $derived(route.query.get('q') ?? '');
  const words = $derived(query.toLowerCase().replaceAll('node:', '').split(/\s+/));
  const isBySize = $derived(route.query.get('sort') === 'size');
  const found = $derived(inventory.rows.filter(matches).sort((a, b) => (isBySize ? (b.size ?? -1) - (a.size ?? -1) : 0)));
  const nobody = $derived(inventory.doubt ? 'not known' : node.me?.role === 'user' ? 'none of yours' : 'no container');

  function matches(row: Row): boolean {
    const text = [row.name, ...row.cells, ...row.nodes].join(' ').toLowerCase();
    return words.every((word) => text.includes(word));
  }

  function load(): void {
    void inventory.load();
    void inventory.measure();
  }

  async function removeOne(row: Row): Promise<void> {
    question = undefined;
    const reason = await remove(row);
    if (reason) {
      notices.fail(`Delete ${row.name}: ${reason}`);
    } else {
      notices.say(`${row.name} is deleted`);
    }
    await inventory.load();
  }

  $effect(() => {
    void node.returns;
    untrack(load);
  });

  $effect(() => moves.onChange(load));
</script>

<svelte:head><title>{title} · DockerMod</title></svelte:head>

<div class="sheet">
  <div class="bar">
    <h1>{title}</h1>
    <input type="search" aria-label="Search the {kind}" placeholder="Search" value={query} oninput={(event) => route.set({ q: event.currentTarget.value })} />
    {#if kind !== 'networks'}
      <label class="bar"><input type="checkbox" checked={isBySize} onchange={() => route.set({ sort: isBySize ? '' : 'size' })} /> Largest first</label>
    {/if}
    <span class="soft" role="status">{inventory.isLoaded ? `${number(found.length)} of ${number(inventory.rows.length)}` : 'The nodes are asked …'}</span>
    <button class="push" onclick={load}>Read again</button>
    {#if node.may(kind === 'images' ? 'administer' : 'change')}<button onclick={() => (isPruning = true)}>Delete unused …</button>{/if}
  </div>
  {#if inventory.missing}<p class="warn"><span aria-hidden="true">▲</span> Not everything is here. Missing: {inventory.missing}</p>{/if}
  {#if inventory.error}<p class="bad" role="alert">{inventory.error}</p>{/if}
  {#if inventory.isLoaded && inventory.rows.length === 0 && !inventory.doubt}<p>There are no {kind} yet.</p>{/if}
  {#if found.length > 0}
    <table class="panel fitted">
      <thead>
        <tr>
          <th>Name</th>
          <th>Used by</th>
          {#if kind !== 'networks'}<th>Size</th>{/if}
          {#each columns as column (column)}<th>{column}</th>{/each}
          <th>Nodes</th>
          <th><span class="unseen">Actions</span></th>
        </tr>
      </thead>
      <tbody>
        {#each found.slice(0, MOST) as row (row.id)}
          <tr>
            <td class="long"><strong>{row.name}</strong></td>
            <td class="long" data-title="Used by">{#if row.users.length > 0}<Users users={row.users} />{:else}<span class="soft">{nobody}</span>{/if}</td>
            {#if kind !== 'networks'}<td data-title="Size">{row.size !== undefined ? bytes(row.size) : inventory.isMeasuring ? '…' : 'not known'}</td>{/if}
            {#each row.cells as cell, i (i)}<td class={['soft', { long: cell.length > 16 }]} data-title={cell ? columns[i] : undefined}>{cell}</td>{/each}
            <td class={{ long: row.nodes.join().length > 20 }} data-title="Nodes">{row.nodes.length > 4 ? count(row.nodes.length, 'node') : row.nodes.join(', ')}</td>
            <td>
              {#if kind === 'volumes' && node.may('change')}<a class="button" href="/ui/volumes/{row.keys[0]}">Files</a>{/if}
              {#if kind === 'volumes' && node.may('administer')}<button onclick={() => moves.ask('volume', withoutNode(row.name), row.nodes)}>Move …</button>{/if}
              {#if mayDelete(row)}<button onclick={() => (question = row)}>Delete …</button>{/if}
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
    {#if found.length > MOST}<p class="soft">These are the first {MOST}. Search for the others.</p>{/if}
  {/if}
</div>

{#if question}
  {@const row = question}
  <Dialog title="Delete this {KINDS[kind].noun}?" onclose={() => (question = undefined)}>
    <p>This deletes <strong>{row.name}</strong> on {row.nodes.join(', ')}. {loss}</p>
    {#if row.users.length > 0}<p><span class="warn">These containers still use it:</span> <Users users={row.users} /></p>{/if}
    {#snippet buttons()}
      <button onclick={() => copy(`${command} ${row.name}`)}>Copy as command</button>
      <button class="danger" onclick={() => removeOne(row)}>Delete</button>
    {/snippet}
  </Dialog>
{/if}

{#if isPruning}<UnusedDialog {inventory} matches={query.trim() ? matches : undefined} onclose={() => (isPruning = false)} />{/if}

<style>
  .sheet {
    max-width: 90rem;
  }

  .sheet > p {
    margin: 0;
  }

  p {
    overflow-wrap: anywhere;
  }
</style>
