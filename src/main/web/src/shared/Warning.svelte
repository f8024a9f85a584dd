<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import CircleCheck from '@lucide/svelte/icons/circle-check';
  import CircleX from '@lucide/svelte/icons/circle-x';
  import Info from '@lucide/svelte/icons/info';
  import TriangleAlert from '@lucide/svelte/icons/triangle-alert';
  import type { Snippet } from 'svelte';
  import { readable } from './format';

  interface Props {
    /** The one line. It wraps only if the screen is too narrow, and is never cut. */
    text: string;
    /** The tone "bad" is announced as an alert. */
    tone?: 'warn' | 'bad' | 'good' | 'info';
    /** The details, which a click shows. */
    children?: Snippet;
    /** Buttons at the end of the line. */
    actions?: Snippet;
    open?: boolean;
  }

  let { text, tone = 'warn', children, actions, open = $bindable(false) }: Props = $props();

  const Icon = $derived({ warn: TriangleAlert, bad: CircleX, good: CircleCheck, info: Info }[tone]);
</script>

<div class="warning is-{tone}" role={tone === 'bad' ? 'alert' : undefined}>
  <div class="line">
    <span class="text"><Icon /><span>{readable(text)}</span></span>
    {@render actions?.()}
    {#if children}
      <button type="button" class="plain" aria-expanded={open} onclick={() => (open = !open)}>Details <ChevronDown /></button>
    {/if}
  </div>
  {#if children && open}<div class="details">{@render children()}</div>{/if}
</div>

<style>
  .warning {
    --tone: var(--accent);

    flex: none;
    min-width: 0;
    padding: var(--space-1) var(--space-2) var(--space-1) var(--space-3);
    color: var(--text);
    overflow-wrap: anywhere;
    background: color-mix(in srgb, var(--tone) 7%, var(--panel));
    border: 1px solid color-mix(in srgb, var(--tone) 30%, var(--panel));
    border-radius: var(--round);
  }

  .is-warn {
    --tone: var(--warn);

    background: var(--warn-back);
  }

  .is-bad {
    --tone: var(--bad);
  }

  .is-good {
    --tone: var(--good);
  }

  .line {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-2);
    align-items: center;
    justify-content: flex-end;
  }

  .text {
    display: flex;
    flex: 1 1 12rem;
    gap: var(--space-2);
    padding: var(--space-1) 0;
  }

  /* a long text keeps the whole width of a narrow screen, and its buttons go below it */
  @media (width < 40rem) {
    .text {
      flex-basis: auto;
    }
  }

  .text :global(svg) {
    margin-top: 0.15em;
    color: var(--tone);
  }

  [aria-expanded='true'] :global(svg) {
    rotate: 180deg;
  }

  .details {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-2);
    padding: var(--space-1) 0 var(--space-2) calc(1.15em + var(--space-2));
  }

  .details > :global(*) {
    margin: 0;
  }
</style>
