<script lang="ts">
  import Field from '../create/Field.svelte';
  import FormDialog from '../objects/FormDialog.svelte';
  import Warning from '../shared/Warning.svelte';

  interface Props {
    /** Without it, the secret is new. */
    name?: string;
    taken: string[];
    onset: (name: string, body: object) => Promise<void>;
    onclose: () => void;
  }

  let { name, taken, onset, onclose }: Props = $props();

  /** The node has the same limit. */
  const LARGEST = 500 * 1024;

  let typed = $state('');
  let value = $state('');
  let files = $state<FileList>();

  const file = $derived(files?.[0]);

  async function set(): Promise<void> {
    if (file && file.size > LARGEST) {
      throw new Error(`${file.name} is larger than 500 kB: put it into a volume.`);
    }
    const data = file && btoa(Array.from(new Uint8Array(await file.arrayBuffer()), (byte) => String.fromCharCode(byte)).join(''));
    await onset(name ?? typed.trim(), file ? { data } : { value });
  }

  /** A field for a password would silently drop the line breaks of a key. */
  function paste(event: ClipboardEvent): void {
    const text = event.clipboardData?.getData('text') ?? '';
    if (text.trim().includes('\n')) {
      event.preventDefault();
      const pasted = new DataTransfer();
      pasted.items.add(new File([text], 'pasted lines'));
      files = pasted.files;
    }
  }
</script>

<FormDialog title={name ? `New value of ${name}` : 'New secret'} action="Set" onsubmit={set} {onclose}>
  {#if !name}
    <Field title="Name">
      {#snippet children(control)}<input {...control} class="mono" required bind:value={typed} placeholder="DB_PASSWORD" autocomplete="off" spellcheck="false" />{/snippet}
    </Field>
    {#if taken.includes(typed.trim())}<Warning text="This secret exists, and would lose its value." />{/if}
  {/if}
  <Field title="Value">
    {#snippet children(control)}<input {...control} type="password" required={!file} disabled={!!file} autocomplete="new-password" bind:value onpaste={paste} />{/snippet}
  </Field>
  <Field title="Or a file" hint="up to 500 kB">
    {#snippet children(control)}<input {...control} type="file" bind:files />{/snippet}
  </Field>
  <p class="soft">Containers get it with the next deploy. Only the nightly backup of the cluster has it, and a project’s archive does not.</p>
</FormDialog>
