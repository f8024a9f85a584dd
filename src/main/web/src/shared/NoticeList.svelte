<script lang="ts">
  import X from '@lucide/svelte/icons/x';
  import { notices } from './notices.svelte';
</script>

<div class="notices" role="status" aria-live="polite">
  {#each notices.all as notice (notice.id)}
    <div class={['notice', { error: notice.isError }]}>
      <span>{notice.text}</span>
      {#if notice.action}
        {const { label, run } = $derived(notice.action)}
        <button onclick={() => (notices.close(notice.id), run())}>{label}</button>
      {/if}
      <button class="plain" aria-label="Close this message" onclick={() => notices.close(notice.id)}><X /></button>
    </div>
  {/each}
</div>

<style>
  .notices {
    position: fixed;
    inset: auto 1rem 4.5rem auto;
    z-index: 5;
    display: grid;
    gap: 0.5rem;
    max-width: min(34rem, calc(100vw - 2rem));
  }

  .notice {
    display: flex;
    gap: 0.75rem;
    align-items: center;
    justify-content: space-between;
    padding: 0.5rem 0.5rem 0.5rem 0.9rem;
    overflow-wrap: anywhere;
    color: var(--page);
    background: var(--text);
    border-radius: var(--round);
    box-shadow: var(--shadow);
  }

  .error {
    color: var(--text);
    background: var(--raised);
    border: 1px solid var(--bad);
  }

  .notice:not(.error) button {
    color: inherit;
    background: transparent;
    border-color: transparent;
    text-decoration: underline;
  }

  .notice:not(.error) .plain {
    text-decoration: none;
  }
</style>
