<script lang="ts">
  import Warning from '../shared/Warning.svelte';
  import type { Checked } from './types';

  let { checked, isAccepted = $bindable(), anyway }: { checked: Checked; isAccepted: boolean; anyway: string } = $props();

  const LONGEST = 110;

  /** The beginning of a finding says what is wrong, and the rest what follows from it. */
  const headOf = (text: string) => (text.length > LONGEST ? (/^.{20,}?(?=[:.] |, (?:so|because) )/.exec(text)?.[0] ?? text) : text);
</script>

{#each [...checked.objections, ...checked.warnings] as text, i (i)}
  {@const tone = checked.objections.includes(text) ? 'bad' : 'warn'}
  {#if headOf(text) === text}<Warning {tone} {text} />{:else}<Warning {tone} text="{headOf(text)}.">{text}</Warning>{/if}
{/each}
{#if checked.objections.length}
  <label class="bar"><input type="checkbox" bind:checked={isAccepted} /> {anyway}</label>
{/if}
