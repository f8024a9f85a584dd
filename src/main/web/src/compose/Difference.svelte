<script lang="ts">
  import { structuredPatch } from 'diff';
  import type { Files } from './files';

  let { before, after }: { before: Files; after: Files } = $props();

  const changed = $derived(Object.keys({ ...after, ...before }).filter((name) => before[name] !== after[name]));

  function linesOf(name: string): string[] {
    const patch = structuredPatch('', '', before[name] ?? '', after[name] ?? '', '', '', { context: 1, maxEditLength: 500, stripTrailingCr: true });
    return patch?.hunks.flatMap(({ newStart, lines }) => [`Line ${newStart}:`, ...lines.filter((line) => line[0] !== '\\')]) ?? ['More than 500 lines differ.'];
  }
</script>

{#each changed as name (name)}
  <details open>
    <summary class="mono">{name}</summary>
    {#each linesOf(name) as line, i (i)}
      <div class="mono {line[0] === '+' ? 'good' : line[0] === '-' ? 'bad' : 'soft'}">{line}</div>
    {/each}
  </details>
{/each}

<style>
  div {
    padding-inline: var(--space-2);
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }

  summary {
    line-height: 24px;
    cursor: pointer;
  }

  .good {
    background: var(--good-back);
  }

  .bad {
    background: var(--bad-back);
  }
</style>
