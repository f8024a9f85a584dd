<script lang="ts">
  import CircleArrowUp from '@lucide/svelte/icons/circle-arrow-up';
  import { node } from '../api/node.svelte';
  import { notices } from '../shared/notices.svelte';

  let opened = $state.raw<typeof import('./UpdatesDialog.svelte')>();

  async function open(): Promise<void> {
    try {
      opened = await import('./UpdatesDialog.svelte');
    } catch {
      notices.fail('The node did not send this part of the web UI: try again in a moment');
    }
  }
</script>

{#if node.may('change')}<button title="Newer images" onclick={open}><CircleArrowUp /><span class="wordy">Newer images</span></button>{/if}
{#if opened}<opened.default onclose={() => (opened = undefined)} />{/if}
