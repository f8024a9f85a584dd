<script lang="ts">
  import type { Component } from 'svelte';
  import type { HTMLButtonAttributes } from 'svelte/elements';

  interface Props extends HTMLButtonAttributes {
    icon: Component;
    /** The name for screen readers, and the tooltip unless there is a title. */
    label: string;
    /** Makes it a link. */
    href?: string;
  }

  let { icon: Icon, label, href, title = label, tabindex, ...rest }: Props = $props();
</script>

{#if href}
  <a class="button plain" {href} aria-label={label} {title} {tabindex}><Icon /></a>
{:else}
  <button type="button" class="plain" aria-label={label} {title} {tabindex} {...rest}><Icon /></button>
{/if}

<style>
  .plain:not(:hover, :focus-visible) {
    color: var(--soft);
  }
</style>
