<script lang="ts">
  import Eye from '@lucide/svelte/icons/eye';
  import { structuredPatch } from 'diff';
  import { concealed, isConfidential } from './conceal';
  import { type Files, OPTIONS, snapshotsIn } from './files';

  let { before, after }: { before: Files; after: Files } = $props();

  /** The ids of snapshots and the layout of this file tell nobody anything. */
  const optionsOf = (files: Files) => (files[OPTIONS] ?? '{}').replace(/\s+/g, '').replace(/,?"snapshots":\{[^}]*\}/, '');

  const changed = $derived(Object.keys({ ...after, ...before }).filter((name) => before[name] !== after[name] && (name !== OPTIONS || optionsOf(before) !== optionsOf(after))));
  const uploads = $derived(Object.keys({ ...snapshotsIn(before), ...snapshotsIn(after) }).filter((path) => snapshotsIn(before)[path] !== snapshotsIn(after)[path]));

  let shown = $state<Record<string, boolean>>({});

  const isHidden = (name: string) => !shown[name] && (isConfidential(name, before) || isConfidential(name, after));

  /** The real texts are compared, so that a hidden value still shows as changed. */
  function linesOf(name: string): string[] {
    const texts = [before[name] ?? '', after[name] ?? ''] as const;
    const [older, newer] = texts.map((text) => (isHidden(name) ? concealed(name, text, before, after) : text).split(/\r?\n/));
    const patch = structuredPatch('', '', ...texts, '', '', { context: 1, maxEditLength: 500, stripTrailingCr: true });
    return (
      patch?.hunks.flatMap(({ oldStart, newStart, lines }) => {
        let [old, now] = [oldStart - 1, newStart - 1];
        const lineOf = (sign: string) => (sign === '-' ? older?.[old++] : ((old += sign === ' ' ? 1 : 0), newer?.[now++]));
        return [`Line ${newStart}:`, ...lines.flatMap(([sign = ' ']) => (sign === '\\' ? [] : sign + (lineOf(sign) ?? '')))];
      }) ?? ['More than 500 lines differ.']
    );
  }
</script>

{#each uploads as path (path)}<div><span class="mono">{path}</span> <span class="soft">has other files.</span></div>{/each}
{#each changed as name (name)}
  <details open>
    <summary class="mono">{name}</summary>
    {#each linesOf(name) as line, i (i)}
      <div class="mono {line[0] === '+' ? 'good' : line[0] === '-' ? 'bad' : 'soft'}">{line}</div>
    {/each}
    {#if isHidden(name)}<button aria-label="Show the values of {name}" onclick={() => (shown[name] = true)}><Eye /> Show the values</button>{/if}
  </details>
{/each}

<style>
  div {
    padding-inline: var(--space-2);
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }

  button {
    margin-top: var(--space-2);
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
