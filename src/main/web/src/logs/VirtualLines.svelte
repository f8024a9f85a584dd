<script lang="ts">
  import {
    elementScroll,
    measureElement,
    observeElementOffset,
    observeElementRect,
    Virtualizer,
    type VirtualItem,
  } from '@tanstack/virtual-core';
  import type { Snippet } from 'svelte';
  import type { LogEntry } from './log.svelte';

  interface Props {
    entries: LogEntry[];
    /** Changes when there are more entries. */
    version: number;
    isAtEnd: boolean;
    line: Snippet<[LogEntry]>;
  }

  let { entries, version, isAtEnd = $bindable(), line }: Props = $props();

  const HEIGHT = 21;

  /** A few pixels, because browsers round. */
  const NEAR = 8;

  let list: HTMLElement;
  let items = $state.raw<VirtualItem[]>([]);
  let size = $state(0);
  let virtualizer: Virtualizer<HTMLElement, HTMLElement> | undefined;

  function options() {
    return {
      count: entries.length,
      getScrollElement: () => list,
      estimateSize: () => HEIGHT,
      getItemKey: (index: number) => entries[index]?.key ?? index,
      overscan: 20,
      scrollToFn: elementScroll,
      observeElementRect,
      observeElementOffset,
      measureElement: measureElement<HTMLElement>,
      onChange: show,
    };
  }

  function show(): void {
    items = virtualizer?.getVirtualItems() ?? [];
    size = virtualizer?.getTotalSize() ?? 0;
    if (isAtEnd) {
      requestAnimationFrame(() => isAtEnd && list && (list.scrollTop = list.scrollHeight));
    }
  }

  /** Follows the end again. */
  export function toEnd(): void {
    isAtEnd = true;
    list.scrollTop = list.scrollHeight;
  }

  export function toKey(key: number): void {
    isAtEnd = false;
    virtualizer?.scrollToIndex(
      entries.findIndex((entry) => entry.key === key),
      { align: 'center' },
    );
  }

  $effect(() => {
    const own = new Virtualizer<HTMLElement, HTMLElement>(options());
    virtualizer = own;
    return own._didMount();
  });

  $effect(() => {
    void version;
    virtualizer?.setOptions(options());
    virtualizer?._willUpdate();
    show();
  });

  /** Only somebody who scrolls up stays behind. New lines below do not count. */
  let lastTop = 0;

  function onscroll(): void {
    const distance = list.scrollHeight - list.scrollTop - list.clientHeight;
    if (distance < NEAR) {
      isAtEnd = true;
    } else if (list.scrollTop < lastTop) {
      isAtEnd = false;
    }
    lastTop = list.scrollTop;
  }

  function measure(element: HTMLElement): void {
    virtualizer?.measureElement(element);
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="lines" bind:this={list} {onscroll} role="log" aria-live="off" aria-label="Log" tabindex="0">
  <div class="all" style:height="{size}px">
    <div style:transform="translateY({items[0]?.start ?? 0}px)">
      {#each items as item (item.key)}
        {const entry = $derived(entries[item.index])}
        {#if entry}
          <div data-index={item.index} {@attach measure}>{@render line(entry)}</div>
        {/if}
      {/each}
    </div>
  </div>
</div>

<style>
  .lines {
    flex: 1;
    min-height: 12rem;
    overflow: auto;
    overflow-anchor: none;
    contain: strict;
  }
</style>
