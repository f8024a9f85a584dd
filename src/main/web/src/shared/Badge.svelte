<script lang="ts">
  import Mark from './Mark.svelte';
  import type { Summary } from './state';

  let { shape, text, tone }: Summary = $props();
</script>

<span class="badge {tone === 'off' || tone === 'unknown' ? 'soft' : tone}" title={text}><Mark {shape} {tone} /><span class="cut">{text}</span></span>

<style>
  .badge {
    min-width: 0;
    max-width: 100%;
    padding-left: var(--space-1);
    vertical-align: middle;
  }
</style>
