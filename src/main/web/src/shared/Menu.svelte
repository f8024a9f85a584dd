<script lang="ts">
  import { type Snippet, tick } from 'svelte';

  interface Props {
    label: string;
    /** The content of the button. */
    button: Snippet;
    children: Snippet;
    tabindex?: number;
  }

  let { label, button, children, tabindex = 0 }: Props = $props();

  const id = $props.id();

  let isOpen = $state(false);
  let opener: HTMLButtonElement;
  let left = $state(0);
  let top = $state(0);

  async function place(event: ToggleEvent): Promise<void> {
    const menu = event.currentTarget as HTMLElement;
    isOpen = event.newState === 'open';
    await tick();
    if (isOpen) {
      const box = opener.getBoundingClientRect();
      left = Math.max(8, Math.min(box.right - menu.offsetWidth, innerWidth - menu.offsetWidth - 8));
      top = box.bottom + menu.offsetHeight + 8 > innerHeight ? Math.max(8, box.top - menu.offsetHeight) : box.bottom + 4;
      menu.querySelector<HTMLElement>('button, a, input')?.focus();
    }
  }

  function move(event: KeyboardEvent): void {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step) {
      event.preventDefault();
      const entries = [...(event.currentTarget as HTMLElement).querySelectorAll<HTMLElement>('button, a')];
      const next = entries.indexOf(document.activeElement as HTMLElement) + step;
      entries[(next + entries.length) % entries.length]?.focus();
    }
  }
</script>

<button
  bind:this={opener}
  type="button"
  class="plain"
  aria-label={label}
  title={label}
  aria-expanded={isOpen}
  popovertarget={id}
  {tabindex}
>
  {@render button()}
</button>
<!-- svelte-ignore a11y_no_static_element_interactions, a11y_click_events_have_key_events -->
<div
  {id}
  popover
  ontoggle={place}
  onkeydown={move}
  onclick={(event) => (event.target as Element).closest('button, a') && (event.currentTarget as HTMLElement).hidePopover()}
  style:left="{left}px"
  style:top="{top}px"
>
  {#if isOpen}
    {@render children()}
  {/if}
</div>

<style>
  div {
    position: fixed;
    inset: auto;
    min-width: 11rem;
    max-width: calc(100vw - 1rem);
    max-height: calc(100dvh - 1rem);
    padding: var(--space-1);
    margin: 0;
    color: var(--text);
    background: var(--raised);
    border: 1px solid var(--line);
    border-radius: var(--round);
    box-shadow: var(--shadow);
  }

  div :global(button),
  div :global(a) {
    display: flex;
    gap: 0.5rem;
    align-items: center;
    justify-content: flex-start;
    width: 100%;
    padding: 0.35rem 0.6rem;
    color: inherit;
    text-align: left;
    text-decoration: none;
    background: transparent;
    border: 0;
    border-radius: calc(var(--round) / 1.5);
  }

  div :global(.bad) {
    color: var(--bad);
  }

  div :global(hr) {
    margin: var(--space-1) 0;
    border: 0;
    border-top: 1px solid var(--line);
  }

  div :global(button:hover),
  div :global(a:hover),
  div :global(button:focus-visible),
  div :global(a:focus-visible) {
    background: var(--hover);
  }
</style>
