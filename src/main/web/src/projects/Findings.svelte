<script lang="ts">
  import Warning from '../shared/Warning.svelte';
  import type { Finding } from './types';

  let { findings, accepted = $bindable() }: { findings: Finding[]; accepted: string[] } = $props();

  const LONGEST = 110;

  const acceptable = $derived(findings.filter(({ level }) => level !== 'warning'));
  const kinds = $derived([...new Set(acceptable.map(({ kind }) => kind))]);

  /** The beginning of a finding says what is wrong, and the rest what follows from it. */
  const headOf = (text: string) => (text.length > LONGEST ? (/^.{20,}?(?=[:.] |, (?:so|because) )/.exec(text)?.[0] ?? text) : text);

  function choose(texts: string[], isOn: boolean): void {
    accepted = [...accepted.filter((text) => !texts.includes(text)), ...(isOn ? texts : [])];
  }
</script>

{#snippet shown({ level, text }: Finding)}
  {const tone = $derived(level === 'objection' ? 'bad' : 'warn')}
  {#if headOf(text) === text}<Warning {tone} {text} />{:else}<Warning {tone} text="{headOf(text)}.">{text}</Warning>{/if}
{/snippet}

{#each kinds as kind (kind)}
  {const ofKind = $derived(acceptable.filter((finding) => finding.kind === kind))}
  {const texts = $derived(ofKind.map(({ text }) => text))}
  {#each ofKind as finding, i (i)}{@render shown(finding)}{/each}
  <label class="bar">
    <input type="checkbox" bind:checked={() => texts.every((text) => accepted.includes(text)), (isOn) => choose(texts, isOn)} />
    Accept {kind || 'all objections'}
  </label>
{/each}
{#each findings.filter(({ level }) => level === 'warning') as finding, i (i)}{@render shown(finding)}{/each}
