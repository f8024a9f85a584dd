<script lang="ts">
  import Badge from '../shared/Badge.svelte';
  import { clock } from '../shared/clock.svelte';
  import { ago, exact } from '../shared/format';
  import type { Backup } from './types';

  let { backup }: { backup?: Backup } = $props();

  const { completed, failed, restore } = $derived(backup ?? {});
</script>

{#if failed}
  <Badge shape="failed" tone="bad" text="failed {ago(Date.parse(failed), clock.now)}" />
{:else if restore?.failed}
  <Badge shape="failed" tone="bad" text="restore failed {ago(Date.parse(restore.failed), clock.now)}" />
{:else if completed}
  <span title={exact(completed)}>{ago(Date.parse(completed), clock.now)}</span>
{:else}
  <span class="soft">none</span>
{/if}
