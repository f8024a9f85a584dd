<script lang="ts">
  import Field from '../create/Field.svelte';
  import { nodes } from '../data/nodes.svelte';

  /** `any` names the choice of no single node. */
  let { value = $bindable(), any }: { value: string; any?: string } = $props();
</script>

<Field title="Node">
  {#snippet children(control)}
    <select {...control} bind:value>
      {#if any}<option value="">{any}</option>{/if}
      {#each nodes.all as { dockerInstance, state } (dockerInstance)}<option value={dockerInstance} disabled={state !== 'up'}>{dockerInstance}</option>{/each}
    </select>
  {/snippet}
</Field>
