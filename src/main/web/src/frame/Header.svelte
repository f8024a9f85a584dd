<script lang="ts">
  import { node } from '../api/node.svelte';
  import { events } from '../data/events.svelte';
  import Menu from '../shared/Menu.svelte';
  import { route } from '../shared/route.svelte';
  import { theme } from './theme.svelte';

  const SCREENS = ['Containers', 'Logs', 'Nodes', 'Images', 'Networks', 'Volumes', 'Events'];

  /** A reader sees the containers of one project, and nothing around them. */
  const OF_READER = ['Containers', 'Logs', 'Events'];

  const screens = $derived(node.me?.role === 'reader' ? OF_READER : SCREENS);
  const current = $derived(route.parts[0] || 'containers');
  const isLive = $derived(events.isLive && node.brokenSince === undefined);

  const addressOf = (screen: string) => (screen === 'Containers' ? '/ui/' : `/ui/${screen.toLowerCase()}`);
</script>

<header>
  <a class="home" href="/ui/" aria-label="DockerMod: all containers">
    <svg viewBox="0 0 32 32" aria-hidden="true">
      <path d="M16 9 8 22m8-13 8 13M8 22h16" />
      <circle cx="16" cy="9" r="4.5" /><circle cx="8" cy="22" r="4.5" /><circle cx="24" cy="22" r="4.5" />
    </svg>
    <span>DockerMod</span>
  </a>
  <nav aria-label="Screens" class="wide">
    {#each screens as screen (screen)}
      <a href={addressOf(screen)} aria-current={screen.toLowerCase() === current ? 'page' : undefined}>{screen}</a>
    {/each}
  </nav>
  <div class="narrow">
    <Menu label="Screens: {current}">
      {#snippet button()}☰ <span class="current">{current}</span>{/snippet}
      {#each screens as screen (screen)}<a href={addressOf(screen)}>{screen}</a>{/each}
    </Menu>
  </div>
  <div class="right">
    <span class="asked" title="The node that answers this page. Any other can take its place.">
      <span class="soft wide">connected to</span>
      {node.name}
      <span class={isLive ? 'good' : 'warn'}><span aria-hidden="true">{isLive ? '●' : '◌'}</span> {isLive ? 'live' : 'waiting'}</span>
    </span>
    <Menu label="{node.me?.name ?? ''}: your session, and the colours">
      {#snippet button()}<span class="cut me">{node.me?.name ?? '…'}</span> <span aria-hidden="true">▾</span>{/snippet}
      {#if node.me}
        <p class="soft">{node.me.name}, {node.me.role}{node.me.groups.length ? ` (${node.me.groups.join(', ')})` : ''}</p>
      {/if}
      <button onclick={() => theme.next()}>Colours: {theme.choice}</button>
      <a href="/docs" target="_blank" rel="noopener">API and its description</a>
      {#if node.me?.signedIn}
        <button onclick={() => node.signOut()}>Sign out</button>
      {/if}
    </Menu>
  </div>
</header>

<style>
  header {
    display: flex;
    gap: 0.5rem 1rem;
    align-items: center;
    min-height: 3rem;
    padding: 0 1rem;
    background: var(--panel);
    border-bottom: 1px solid var(--line);
  }

  .home {
    display: flex;
    gap: 0.5rem;
    align-items: center;
    font-weight: 700;
    color: var(--text);
    text-decoration: none;
  }

  svg {
    width: 1.6rem;
    fill: var(--accent);
    stroke: var(--accent);
    stroke-width: 2;
  }

  nav {
    display: flex;
    align-self: stretch;
  }

  nav a {
    display: flex;
    align-items: center;
    padding: 0 0.7rem;
    color: var(--soft);
    text-decoration: none;
    border-block: 2px solid transparent;
  }

  nav a:hover {
    color: var(--text);
  }

  nav a[aria-current] {
    font-weight: 600;
    color: var(--text);
    border-bottom-color: var(--accent);
  }

  .right {
    display: flex;
    gap: 0.5rem;
    align-items: center;
    min-width: 0;
    margin-left: auto;
  }

  .asked {
    white-space: nowrap;
  }

  .me {
    max-width: 10rem;
  }

  .current {
    text-transform: capitalize;
  }

  .narrow {
    display: none;
  }

  p {
    max-width: 16rem;
    margin: 0.3rem 0.6rem 0.5rem;
  }

  @media (width < 62rem) {
    .narrow {
      display: block;
    }

    .wide {
      display: none;
    }
  }

  @media (width < 34rem) {
    header {
      gap: 0.25rem;
      padding: 0 0.5rem;
    }

    .home span {
      display: none;
    }

    .me {
      max-width: 4rem;
    }
  }
</style>
