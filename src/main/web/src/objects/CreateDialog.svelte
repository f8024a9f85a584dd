<script lang="ts">
  import { node } from '../api/node.svelte';
  import Field from '../create/Field.svelte';
  import { NAME, readVariables } from '../create/syntax';
  import { OWNER_LABEL } from '../people/limits';
  import LimitsPreview from '../people/LimitsPreview.svelte';
  import { notices } from '../shared/notices.svelte';
  import FormDialog from './FormDialog.svelte';
  import type { Inventory } from './inventory.svelte';
  import { KINDS, withoutNode } from './kinds';
  import NodeField from './NodeField.svelte';

  let { inventory, onclose }: { inventory: Inventory; onclose: () => void } = $props();

  let name = $state('');
  let on = $state(node.name);
  let owner = $state('');
  let driver = $state('');
  let options = $state('');
  let subnet = $state('');
  let isOverlay = $state(false);
  let isInternal = $state(false);

  const { kind } = $derived(inventory);
  const { noun } = $derived(KINDS[kind]);
  const isAdmin = $derived(node.may('administer'));
  /** A daemon answers the creation of a volume that exists with success. */
  const twin = $derived(inventory.rows.find((row) => withoutNode(row.name) === name));
  const mistake = $derived(twin ? `${name} exists on ${twin.nodes.join(', ')}: choose another name.` : name.length > 1 && !NAME.test(name) ? 'Use letters, digits and _ . -, and begin with a letter or digit.' : undefined);

  async function create(): Promise<void> {
    await inventory.load();
    if (mistake) {
      return;
    }
    const Labels = { ...(owner.trim() && { [OWNER_LABEL]: owner.trim() }), ...(isOverlay && { 'dockermod.placement': 'spread' }) };
    const own =
      kind === 'volumes'
        ? { ...(driver.trim() && { Driver: driver.trim() }), DriverOpts: Object.fromEntries(readVariables(options)) }
        : { Internal: isInternal, ...(subnet.trim() && { IPAM: { Config: [{ Subnet: subnet.trim() }] } }) };
    const query = isOverlay ? '' : `?node=${encodeURIComponent(on)}`;
    const { Warning } = await node.json<{ Warning?: string }>(`/${kind}/create${query}`, { method: 'POST', body: { Name: name, Labels, ...own } });
    notices.say(`Created the ${noun} ${name}`);
    if (Warning) {
      notices.fail(Warning);
    }
    onclose();
  }
</script>

<FormDialog title="Create a {noun}" action="Create" disabled={mistake !== undefined} onsubmit={create} {onclose}>
  <Field title="Name" error={mistake}>
    {#snippet children(control)}<input {...control} required minlength="2" autocomplete="off" bind:value={name} />{/snippet}
  </Field>
  <div class="pair">
    {#if !isOverlay}<NodeField bind:value={on} />{/if}
    {#if isAdmin || node.me?.groups.length}
      <Field title="Owner">
        {#snippet children(control)}
          {#if isAdmin}
            <input {...control} bind:value={owner} placeholder="administrators, alice or @dev" />
          {:else}
            <select {...control} bind:value={owner}>
              <option value="">default</option>
              {#each [node.me!.name, ...node.me!.groups.map((group) => `@${group}`)] as each (each)}<option value={each}>{each}</option>{/each}
            </select>
          {/if}
        {/snippet}
      </Field>
    {/if}
  </div>
  {#if kind === 'networks'}
    <label class="choice"><input type="checkbox" bind:checked={isOverlay} /> Spread it over all hosts</label>
    <label class="choice"><input type="checkbox" bind:checked={isInternal} /> Internal: no connections to the outside</label>
    {#if isAdmin}
      <Field title="Subnet" hint="optional">
        {#snippet children(control)}<input {...control} bind:value={subnet} placeholder="172.30.0.0/24" />{/snippet}
      </Field>
    {/if}
  {:else if isAdmin}
    <Field title="Driver" hint="optional">
      {#snippet children(control)}<input {...control} bind:value={driver} placeholder="local" />{/snippet}
    </Field>
    <Field title="Driver options" hint="name=value, one on each line">
      {#snippet children(control)}<textarea {...control} rows="3" bind:value={options} placeholder={'type=nfs\no=addr=nas.example.com\ndevice=:/data'}></textarea>{/snippet}
    </Field>
  {/if}
  <LimitsPreview needs={{ containers: [], networks: [], volumes: [], [kind]: [name] }} owner={owner.trim()} only={kind} />
</FormDialog>
