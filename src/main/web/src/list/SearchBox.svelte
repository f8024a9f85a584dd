<script lang="ts">
  import Search from '@lucide/svelte/icons/search';
  import { containers } from '../data/containers.svelte';
  import { nodes } from '../data/nodes.svelte';
  import { projectOf, QUALIFIERS } from '../data/search';

  interface Props {
    value: string;
    onchange: (value: string) => void;
    /** Enter, without a suggestion that is chosen. */
    onenter: () => void;
    ondown: () => void;
  }

  let { value, onchange, onenter, ondown }: Props = $props();

  const MOST = 8;

  const STATES = ['running', 'exited', 'created', 'paused', 'restarting', 'dead'];

  let box: HTMLInputElement;
  let isOpen = $state(false);
  let chosen = $state(-1);

  const word = $derived(value.slice(value.lastIndexOf(' ') + 1));
  const suggestions = $derived(isOpen ? suggest(word) : []);

  function suggest(begun: string): string[] {
    const minus = begun.startsWith('-') ? '-' : '';
    const rest = begun.slice(minus.length).toLowerCase();
    const colon = rest.indexOf(':');
    if (colon < 0) {
      return QUALIFIERS.filter((qualifier) => qualifier.startsWith(rest)).map((qualifier) => `${minus}${qualifier}:`);
    }
    const qualifier = rest.slice(0, colon);
    return [...valuesOf(qualifier)]
      .filter((known) => known.toLowerCase().includes(rest.slice(colon + 1)) && known.toLowerCase() !== rest.slice(colon + 1))
      .sort()
      .slice(0, MOST)
      .map((known) => `${minus}${qualifier}:${known}`);
  }

  function valuesOf(qualifier: string): Set<string> {
    const all = containers.listed();
    switch (qualifier) {
      case 'node':
        return new Set(nodes.all.map((node) => node.dockerInstance));
      case 'state':
        return new Set(STATES);
      case 'health':
        return new Set(['healthy', 'unhealthy', 'starting']);
      case 'project':
        return new Set(all.map(projectOf).filter(Boolean));
      case 'image':
        return new Set(all.map((container) => container.image));
      case 'owner':
        return new Set(all.map((container) => container.owner ?? '').filter(Boolean));
      default:
        return new Set();
    }
  }

  function accept(suggestion: string): void {
    const isComplete = !suggestion.endsWith(':');
    onchange(value.slice(0, value.length - word.length) + suggestion + (isComplete ? ' ' : ''));
    chosen = -1;
    isOpen = !isComplete;
    box.focus();
  }

  function onkeydown(event: KeyboardEvent): void {
    const suggestion = suggestions[chosen];
    if (event.key === 'ArrowDown' && suggestions.length > 0) {
      chosen = (chosen + 1) % suggestions.length;
    } else if (event.key === 'ArrowUp' && suggestions.length > 0) {
      chosen = (chosen <= 0 ? suggestions.length : chosen) - 1;
    } else if (event.key === 'ArrowDown') {
      ondown();
    } else if (event.key === 'Enter' && suggestion) {
      accept(suggestion);
    } else if (event.key === 'Enter') {
      isOpen = false;
      onenter();
    } else if (event.key === 'Escape' && isOpen && suggestions.length > 0) {
      isOpen = false;
    } else if (event.key === 'Escape') {
      onchange('');
    } else {
      return;
    }
    event.preventDefault();
  }
</script>

<div class="box">
  <Search class="soft" />
  <input
    bind:this={box}
    type="text"
    role="combobox"
    aria-label="Search the containers"
    aria-expanded={suggestions.length > 0}
    aria-controls="suggestions"
    aria-autocomplete="list"
    aria-activedescendant={chosen >= 0 ? `suggestion-${chosen}` : undefined}
    placeholder="Search: web  state:running  node:node2  -project:shop"
    autocomplete="off"
    autocapitalize="off"
    spellcheck="false"
    {value}
    oninput={(event) => ((isOpen = event.currentTarget.value !== ''), (chosen = -1), onchange(event.currentTarget.value))}
    onblur={() => (isOpen = false)}
    {onkeydown}
  />
  <kbd aria-hidden="true">/</kbd>
  <ul id="suggestions" role="listbox" aria-label="Suggestions" hidden={suggestions.length === 0}>
    {#each suggestions as suggestion, i (suggestion)}
      <!-- svelte-ignore a11y_click_events_have_key_events -->
      <li
        id="suggestion-{i}"
        role="option"
        aria-selected={i === chosen}
        onmousedown={(event) => event.preventDefault()}
        onclick={() => accept(suggestion)}>{suggestion}</li
      >
    {/each}
  </ul>
</div>

<style>
  .box {
    position: relative;
    flex: 1 1 10rem;
    min-width: 0;
  }

  .box input {
    width: 100%;
    padding-inline: 2rem;
  }

  .box > :global(svg) {
    position: absolute;
    top: 50%;
    left: 0.6rem;
    transform: translateY(-50%);
  }

  kbd {
    position: absolute;
    top: 50%;
    right: 0.5rem;
    padding: 0 0.35rem;
    color: var(--soft);
    border: 1px solid var(--line);
    border-radius: 4px;
    transform: translateY(-50%);
  }

  input:focus + kbd {
    display: none;
  }

  ul {
    position: absolute;
    z-index: 3;
    min-width: 14rem;
    max-width: 100%;
    padding: 0.3rem;
    margin: 0.2rem 0 0;
    list-style: none;
    background: var(--raised);
    border: 1px solid var(--line);
    border-radius: var(--round);
    box-shadow: var(--shadow);
  }

  li {
    padding: 0.3rem 0.6rem;
    overflow-wrap: anywhere;
    cursor: pointer;
    border-radius: 5px;
  }

  li:hover,
  li[aria-selected='true'] {
    background: var(--hover);
  }
</style>
