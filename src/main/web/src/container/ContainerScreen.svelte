<script lang="ts">
  import { node } from '../api/node.svelte';
  import type { Right } from '../api/types';
  import { containers } from '../data/containers.svelte';
  import { keyOf } from '../data/key';
  import { projectOf } from '../data/search';
  import { ACTIONS, type ActionName, actions } from '../list/actions.svelte';
  import ContainerMenu from '../list/ContainerMenu.svelte';
  import { editorOf } from '../list/links';
  import { clock } from '../shared/clock.svelte';
  import { ago, exact } from '../shared/format';
  import { lastMoveOf, promiseOf } from '../shared/reschedule';
  import { route } from '../shared/route.svelte';
  import State from '../shared/State.svelte';
  import Changes from './Changes.svelte';
  import ContainerEvents from './ContainerEvents.svelte';
  import type { Inspected } from './inspect';
  import PortLinks from './PortLinks.svelte';
  import Reason from './Reason.svelte';
  import Summary from './Summary.svelte';

  let { reference }: { reference: string } = $props();

  const TABS: { id: string; title: string; right: Right }[] = [
    { id: 'logs', title: 'Logs', right: 'logs' },
    { id: 'terminal', title: 'Terminal', right: 'terminal' },
    { id: 'stats', title: 'Stats', right: 'logs' },
    { id: 'inspect', title: 'Inspect', right: 'view' },
    { id: 'files', title: 'Files', right: 'change' },
    { id: 'changes', title: 'Changes', right: 'change' },
    { id: 'events', title: 'Events', right: 'view' },
  ];

  const BUTTONS: ActionName[] = ['start', 'stop', 'restart'];

  let inspected = $state.raw<Inspected>();
  let error = $state('');

  const container = $derived.by(() => {
    void containers.version;
    return containers.find(reference);
  });
  const isBusy = $derived(container !== undefined && actions.busy.has(keyOf(container)));
  const tabs = $derived(TABS.filter(({ right }) => node.may(right)));
  const tab = $derived(tabs.find(({ id }) => id === route.query.get('tab'))?.id ?? tabs[0]?.id);
  const id = $derived(container && containers.idOf(container));
  /** A failed start changes only what the daemon says. */
  const version = $derived(`${container?.state} ${container?.since} ${container?.name} ${isBusy}`);

  $effect(() => {
    if (containers.isLoaded && !container) {
      void containers.lookUp(reference);
    }
  });

  $effect(() => {
    void [version, node.returns];
    if (!id) {
      return;
    }
    const leaving = new AbortController();
    node.json<Inspected>(`/containers/${id}/json`, { signal: leaving.signal }).then(
      (answer) => {
        inspected = answer;
        error = '';
      },
      (failure: Error) => {
        if (!leaving.signal.aborted) {
          error = failure.message;
        }
      },
    );
    return () => leaving.abort();
  });
</script>

<svelte:head><title>{reference} · DockerMod</title></svelte:head>

{#if !container}
  <div class="sheet">
    {#if containers.isLoaded}
      <h1>There is no container “{reference}”</h1>
      <p>It was removed, or it belongs to somebody else. <a href="/ui/?q={encodeURIComponent(reference.split('/').at(-1) ?? '')}">Search for it</a></p>
    {/if}
  </div>
{:else}
  <header>
    <div class="bar">
      <h1 class="cut">{container.name}</h1>
      {#if isBusy}<span class="soft">working …</span>{:else}<State {container} />{/if}
      <span class="push bar">
        {#each BUTTONS as name (name)}
          {#if actions.isPossible(name, container)}
            <button disabled={isBusy} onclick={() => actions.begin(name, [container])}>{ACTIONS[name].verb}</button>
          {/if}
        {/each}
        {#if actions.isPossible('update', container)}<a class="button" href={editorOf(container)}>Edit</a>{/if}
        {#if node.may('change')}<ContainerMenu {container} tabindex={0} />{/if}
      </span>
    </div>
    <p class="facts">
      <span>on {#if node.me?.role === 'reader'}{container.dockerInstance}{:else}<a href="/ui/nodes/{container.dockerInstance}">{container.dockerInstance}</a>{/if}</span>
      <span class="cut">{container.image}</span>
      {#if projectOf(container)}<span>project <a href="/ui/?q=project:{projectOf(container)}">{projectOf(container)}</a></span>{/if}
      {#if inspected}<PortLinks {inspected} node={container.dockerInstance} />{/if}
      <span title={exact(container.created * 1000)}>created {ago(container.created * 1000, clock.now)}</span>
      {#if container.owner}<span>belongs to {container.owner}</span>{/if}
      {#if container.reschedule}<span title="reschedule:{container.reschedule.policy}">{promiseOf(container.reschedule)}</span>{/if}
      {#if container.reschedule?.moved}<span title={exact(container.reschedule.moved.time)}>{lastMoveOf(container.reschedule, clock.now)}</span>{/if}
    </p>
    {#if !isBusy}<Reason {container} {inspected} />{/if}
    {#if error}<p class="bad" role="alert">{error}</p>{/if}
    <nav aria-label="Parts">
      {#each tabs as { id: key, title } (key)}
        <a href="?tab={key}" aria-current={key === tab ? 'page' : undefined} onclick={(event) => (event.preventDefault(), route.set({ tab: key }))}>{title}</a>
      {/each}
    </nav>
  </header>
  {#if tab === 'logs'}
    {#await import('../logs/LogView.svelte') then { default: LogView }}
      <LogView containers={[id!]} search={route.query.get('search') ?? ''} onsearch={(search) => route.set({ search })} />
    {/await}
  {:else if tab === 'terminal'}
    {#if container.state === 'running'}
      {#await import('../terminal/Terminal.svelte') then { default: Terminal }}
        {#key keyOf(container)}<Terminal id={id!} name={container.name} />{/key}
      {/await}
    {:else}
      <div class="sheet"><p>A terminal needs a running container. Start {container.name} first.</p></div>
    {/if}
  {:else if tab === 'stats'}
    {#await import('./Stats.svelte') then { default: Stats }}<Stats id={id!} isRunning={container.state === 'running'} />{/await}
  {:else if tab === 'files'}
    {#await import('../files/Files.svelte') then { default: Files }}<Files source={{ container: id! }} name={container.name} />{/await}
  {:else if tab === 'changes'}
    <Changes id={id!} />
  {:else if tab === 'events'}
    <ContainerEvents {container} />
  {:else if inspected}
    <Summary {inspected} />
  {/if}
{/if}

<style>
  header {
    padding: 0.75rem 1rem 0;
    background: var(--panel);
    border-bottom: 1px solid var(--line);
  }

  h1 {
    max-width: 100%;
    font-size: 1.25rem;
  }

  .facts {
    display: flex;
    flex-wrap: wrap;
    gap: 0.1rem 1.25rem;
    margin: 0.35rem 0 0;
    color: var(--soft);
  }

  nav {
    display: flex;
    flex-wrap: wrap;
    margin-top: 0.4rem;
  }

  nav a {
    padding: 0.5rem 0.75rem;
    color: var(--soft);
    text-decoration: none;
    border-bottom: 2px solid transparent;
  }

  nav a[aria-current] {
    font-weight: 600;
    color: var(--text);
    border-color: var(--accent);
  }
</style>
