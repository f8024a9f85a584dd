<script lang="ts">
  interface Props {
    label: string;
    /** Each tab is a link, so that the address keeps it. */
    tabs: { name: string; href: string; count?: number }[];
    /** The name of the tab that is shown. */
    current: string;
  }

  let { label, tabs, current }: Props = $props();

  /** On a narrow screen, the tabs scroll sideways. */
  function showCurrent(nav: HTMLElement): void {
    void current;
    const tab = nav.querySelector('[aria-current]')?.getBoundingClientRect();
    nav.scrollLeft += tab ? tab.left + tab.width / 2 - innerWidth / 2 : 0;
  }
</script>

<nav aria-label={label} {@attach showCurrent}>
  {#each tabs as { name, href, count } (name)}
    <a {href} aria-current={name === current ? 'page' : undefined}>{name}{#if count !== undefined}{' '}<span class="badge">{count}</span>{/if}</a>
  {/each}
</nav>

<style>
  nav {
    display: flex;
    flex: none;
    overflow-x: auto;
    scrollbar-width: thin;
    box-shadow: inset 0 -1px var(--line);
  }

  a {
    padding: var(--space-2) var(--space-3);
    color: var(--soft);
    text-decoration: none;
    white-space: nowrap;
    border-bottom: 2px solid transparent;
    outline-offset: -2px;
  }

  a:hover,
  a[aria-current] {
    color: var(--text);
  }

  a[aria-current] {
    font-weight: 600;
    border-color: var(--accent);
  }

  @media (width < 40rem) {
    a {
      padding: var(--space-3) var(--space-2);
    }
  }
</style>
