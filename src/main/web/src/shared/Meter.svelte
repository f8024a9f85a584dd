<script lang="ts">
  interface Props {
    label: string;
    value: number;
    max: number;
    /** The figure in words, such as "1.2 GB of 4 GB". Without it, the percentage. */
    text?: string;
    /** Puts the label, the bar and the figure on one line. */
    inline?: boolean;
  }

  let { label, value, max, text, inline = false }: Props = $props();

  const percent = $derived(max > 0 ? Math.round((value / max) * 100) : value > 0 ? 100 : 0);
  const figure = $derived(text ?? `${percent} %`);
</script>

<span class={['meter', { inline }]} role="meter" aria-label={label} aria-valuenow={Math.min(percent, 100)} aria-valuetext={figure}>
  <span class="soft cut">{label}</span>
  <span class="figure">{figure}</span>
  <span class="track"><span class={{ high: percent >= 80, full: percent >= 95 }} style:width="{Math.min(percent, 100)}%"></span></span>
</span>

<style>
  .meter {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: var(--space-1);
    align-items: center;
    font-size: 0.86rem;
  }

  .figure {
    font-variant-numeric: tabular-nums;
    text-align: right;
    white-space: nowrap;
  }

  .track {
    grid-column: 1 / -1;
    height: 6px;
    overflow: hidden;
    background: var(--line);
    border-radius: 3px;
  }

  .track span {
    display: block;
    height: 100%;
    background: var(--accent);
  }

  .track .high {
    background: light-dark(#c98200, #e0ab4f);
  }

  .track .full {
    background: var(--bad);
  }

  .inline {
    column-gap: var(--space-2);
    grid-template-columns: auto minmax(2rem, 1fr) minmax(2.5rem, auto);
  }

  .inline .track {
    grid-area: 1 / 2;
  }
</style>
