<script lang="ts">
  import Field from '../create/Field.svelte';

  let { username = $bindable(), password = $bindable() }: { username: string; password: string } = $props();
</script>

<div class="pair">
  <Field title="Username">
    {#snippet children(control)}<input {...control} required autocomplete="off" bind:value={username} />{/snippet}
  </Field>
  <Field title="Password or token">
    {#snippet children(control)}<input {...control} required type="password" autocomplete="new-password" bind:value={password} />{/snippet}
  </Field>
</div>
