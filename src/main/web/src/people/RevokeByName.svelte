<script lang="ts">
  import { node } from '../api/node.svelte';
  import Field from '../create/Field.svelte';
  import FormDialog from '../objects/FormDialog.svelte';
  import { notices } from '../shared/notices.svelte';

  let { onclose }: { onclose: () => void } = $props();

  let name = $state('');

  async function revoke(): Promise<void> {
    await node.ask(`/cluster/tokens/${encodeURIComponent(name.trim())}`, { method: 'DELETE' });
    notices.say(`Revoked all tokens that were issued to ${name.trim()}`);
    onclose();
  }
</script>

<FormDialog title="Revoke all tokens of a name" action="Revoke" isDangerous disabled={!name.trim()} onsubmit={revoke} {onclose}>
  <p>This includes the tokens that the list lacks, so the node cannot tell whether the name is spelled correctly.</p>
  <Field title="Name">
    {#snippet children(control)}<input {...control} required autocomplete="off" bind:value={name} />{/snippet}
  </Field>
</FormDialog>
