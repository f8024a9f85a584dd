<script lang="ts">
  import Warning from '../shared/Warning.svelte';

  let { warnings }: { warnings: string[] } = $props();
</script>

{#each warnings as warning, i (i)}
  <!-- The node says what is wrong, and then how to fix it. -->
  {const [first = '', ...rest] = $derived(warning.split(/(?<=\.) (?=[A-Z'])/))}
  {#snippet details()}<p>{rest.join(' ')}</p>{/snippet}
  <div><Warning text={first} children={rest.length > 0 ? details : undefined} /></div>
{/each}

<style>
  div {
    margin: var(--space-2) 0;
  }
</style>
