<script lang="ts">
  import type { Snippet } from 'svelte';

  interface Props {
    title: string;
    hint?: string;
    error?: string | undefined;
    /** Renders the control, with the attributes that tie it to its texts. */
    children: Snippet<[{ id: string; spellcheck: false; autocapitalize: 'off'; 'aria-invalid': boolean; 'aria-describedby': string }]>;
  }

  let { title, hint = '', error, children }: Props = $props();

  const id = $props.id();
</script>

<div class="field">
  <div><label for={id}>{title}</label> <span id="{id}-hint" class="soft">{hint}</span></div>
  {@render children({ id, spellcheck: false, autocapitalize: 'off', 'aria-invalid': Boolean(error), 'aria-describedby': `${id}-hint ${id}-error` })}
  <div id="{id}-error" class="bad" aria-live="polite">{error}</div>
</div>

<style>
  .field {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-1);
    align-content: start;
    overflow-wrap: anywhere;
  }

  label {
    margin-right: var(--space-1);
    font-weight: 600;
  }

  .field :global([aria-invalid='true']) {
    border-color: var(--bad);
  }
</style>
