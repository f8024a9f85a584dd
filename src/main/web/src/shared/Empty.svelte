<script lang="ts">
  import type { Component, Snippet } from 'svelte';

  interface Props {
    icon: Component;
    title: string;
    /** A sentence, and the button for the first step. */
    children?: Snippet;
  }

  let { icon: Icon, title, children }: Props = $props();
</script>

<div class="empty">
  <span class="icon"><Icon /></span>
  <h2>{title}</h2>
  {@render children?.()}
</div>

<style>
  .empty {
    display: grid;
    grid-template-columns: minmax(0, 36rem);
    gap: var(--space-3);
    place-content: center;
    justify-items: center;
    padding: var(--space-6) var(--space-4);
    text-align: center;
  }

  .icon {
    display: flex;
    padding: var(--space-3);
    font-size: 1.4rem;
    color: var(--accent);
    background: var(--chosen);
    border-radius: 50%;
  }

  .empty :global(p) {
    margin: 0;
    color: var(--soft);
  }
</style>
