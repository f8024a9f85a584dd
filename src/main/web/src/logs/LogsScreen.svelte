<script lang="ts">
  import ScrollText from '@lucide/svelte/icons/scroll-text';
  import X from '@lucide/svelte/icons/x';
  import { containers } from '../data/containers.svelte';
  import { nodes } from '../data/nodes.svelte';
  import { projectOf, Search } from '../data/search';
  import Away from '../shared/Away.svelte';
  import { route } from '../shared/route.svelte';
  import Empty from '../shared/Empty.svelte';
  import IconButton from '../shared/IconButton.svelte';
  import Warning from '../shared/Warning.svelte';
  import LogView from './LogView.svelte';

  const MOST = 100;

  /** Nobody reads more suggestions. */
  const MOST_NAMES = 50;

  let added = $state('');

  const query = $derived(route.query.get('q') ?? '');
  const chosen = $derived(route.query.getAll('c'));
  const search = $derived(route.query.get('search') ?? '');
  const names = $derived.by(() => {
    if (!added) {
      return [];
    }
    void containers.version;
    const all = new Set(containers.listed().map((container) => containers.referenceTo(container)));
    return [...all].filter((name) => name.toLowerCase().includes(added.toLowerCase())).sort().slice(0, MOST_NAMES);
  });
  const projects = $derived.by(() => {
    void containers.version;
    return [...new Set(containers.listed().map(projectOf))].filter(Boolean).sort().slice(0, MOST_NAMES);
  });
  const sources = $derived.by(() => {
    void containers.version;
    const wanted = new Search(query);
    return query ? [...containers.all()].filter((container) => wanted.matches(container)) : chosen.map((name) => containers.find(name));
  });
  const matching = $derived(sources.length);
  const away = $derived(nodes.down.filter((host) => sources.some((each) => each?.dockerInstance === host.dockerInstance)));

  function choose(next: string[]): void {
    const parameters = new URLSearchParams(next.map((name) => ['c', name]));
    if (search) {
      parameters.set('search', search);
    }
    route.go(`/ui/logs?${parameters}`);
  }

  function add(event: SubmitEvent): void {
    event.preventDefault();
    if (added.includes(':')) {
      route.go(`/ui/logs?${new URLSearchParams({ q: added })}`);
    } else if (added && !chosen.includes(added)) {
      choose([...chosen, added]);
    }
    added = '';
  }
</script>

<svelte:head><title>Logs · DockerMod</title></svelte:head>

<div class="bar head">
  <h1>Logs</h1>
  {#if query}
    <span class="chip">{query} <span class="soft">({matching})</span><IconButton icon={X} label="Remove {query}" onclick={() => choose([])} /></span>
  {/if}
  {#each chosen as name (name)}
    <span class="chip">{name}<IconButton icon={X} label="Remove {name}" onclick={() => choose(chosen.filter((other) => other !== name))} /></span>
  {/each}
  {#if !query}
    <form class="bar" onsubmit={add}>
      <input aria-label="Container, or a search such as project:shop" placeholder="Container, or project:shop" list="names" bind:value={added} />
      <datalist id="names">{#each names as name (name)}<option value={name}></option>{/each}</datalist>
      <button>Add</button>
    </form>
  {/if}
</div>
{#if query || chosen.length > 0}
  {#if matching > MOST}
    <div class="sheet"><Warning tone="bad" text="{matching} containers match: narrow the search to {MOST} at most." /></div>
  {:else}
    {#each away as host (host.dockerInstance)}<div class="away"><Away {host} effect="so the lines of its containers are missing here" /></div>{/each}
    <LogView containers={chosen} {query} {search} onsearch={(text) => route.set({ search: text })} />
  {/if}
{:else}
  <Empty icon={ScrollText} title="Read several logs in one stream">
    <p>Add containers above, select them in <a href="/ui/">the list</a>{projects.length > 0 ? ', or choose a project' : ''}.</p>
    <div class="bar projects">
      {#each projects as project (project)}<a class="button" href="/ui/logs?{new URLSearchParams({ q: `project:${project}` })}">{project}</a>{/each}
    </div>
  </Empty>
{/if}

<style>
  .head {
    padding: var(--space-4) var(--gutter) 0;
  }

  .away {
    padding: var(--space-2) var(--gutter) 0;
  }

  h1 {
    margin-right: var(--space-2);
  }

  .chip {
    display: inline-flex;
    gap: 0.3rem;
    align-items: center;
    padding-left: 0.7rem;
    overflow-wrap: anywhere;
    background: var(--chosen);
    border-radius: 1rem;
  }

  .projects {
    justify-content: center;
  }
</style>
