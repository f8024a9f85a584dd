<script lang="ts">
  import ArrowLeft from '@lucide/svelte/icons/arrow-left';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import type { Snippet } from 'svelte';

  interface Props {
    title: string;
    /** The screen above this one. */
    back?: { href: string; label: string };
    /** What stands beside the title, such as a state or a count. */
    detail?: Snippet;
    /** The buttons at the right. */
    children?: Snippet;
  }

  let { title, back, detail, children }: Props = $props();
</script>

<div class="bar heading">
  {#if back}<span class="soft back"><a href={back.href}><ArrowLeft /><span class="wordy">{back.label}</span></a><ChevronRight /></span>{/if}
  <h1>{title}</h1>
  {#if detail}<div class="bar soft detail">{@render detail()}</div>{/if}
  {#if children}<div class="bar push">{@render children()}</div>{/if}
</div>

<style>
  .heading {
    flex: none;
    min-height: 2rem;
  }

  .detail {
    min-width: 0;
    margin-left: var(--space-1);
  }

  .back,
  a {
    position: relative;
    display: flex;
    gap: var(--space-1);
    align-items: center;
    min-width: 24px;
    min-height: 24px;
  }

  a {
    color: inherit;
  }

  a:not(:hover) {
    text-decoration: none;
  }

  @media (width < 40rem) {
    .back > :global(svg) {
      display: none;
    }

    /* a long state gets a line of its own, and leaves the first one to the title and the buttons */
    .detail:has(> :global(:nth-child(2))) {
      order: 1;
      width: 100%;
    }
  }

  @media (width >= 40rem) {
    a > :global(svg) {
      display: none;
    }
  }
</style>
