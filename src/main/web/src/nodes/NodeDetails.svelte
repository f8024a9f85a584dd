<script lang="ts">
  import { node as asked } from '../api/node.svelte';
  import type { ClusterNode } from '../api/types';
  import { nodes } from '../data/nodes.svelte';
  import HostHistory from '../charts/HostHistory.svelte';
  import { copy } from '../shared/copy';
  import Dialog from '../shared/Dialog.svelte';
  import { count, exact } from '../shared/format';
  import { notices } from '../shared/notices.svelte';
  import PageHeading from '../shared/PageHeading.svelte';
  import Warning from '../shared/Warning.svelte';
  import { countsOf } from './counts';
  import { Drain } from './drain.svelte';
  import { Evacuation } from './evacuation.svelte';
  import EvacuationPanel from './EvacuationPanel.svelte';
  import NodeFacts from './NodeFacts.svelte';
  import NodeLoad from './NodeLoad.svelte';
  import NodeState from './NodeState.svelte';

  let { node }: { node: ClusterNode } = $props();

  type Change = 'drain' | 'undrain' | 'register' | 'unregister';

  let question = $state<'drain' | 'unregister'>();
  /** What the drain does with the containers. */
  let choice = $state<'stay' | 'move' | 'stop'>('stay');
  let drain = $state.raw<Drain>();
  let evacuation = $state.raw<Evacuation>();

  const name = $derived(node.dockerInstance);
  const running = $derived(countsOf(node).running);
  const stops = $derived(choice === 'stop');
  const isWorking = $derived(drain?.isOver === false || evacuation?.isOver === false);

  $effect(() => () => (drain ?? evacuation)?.stopHere());

  $effect(() => {
    if (drain?.isOver || evacuation?.isOver) {
      nodes.loadSoon();
    }
  });

  async function change(what: Change): Promise<void> {
    question = undefined;
    if (what === 'undrain') {
      drain = evacuation = undefined;
    }
    try {
      await asked.ask(`/cluster/nodes/${encodeURIComponent(name)}/${what}`, { method: 'POST' });
      nodes.loadSoon();
    } catch (failure) {
      notices.fail(`${name}: ${(failure as Error).message}`);
    }
  }

  function askToDrain(proposal: typeof choice): void {
    choice = proposal;
    question = 'drain';
  }

  function begin(): void {
    if (choice !== 'stay') {
      question = undefined;
      drain = stops ? new Drain(name) : undefined;
      evacuation = stops ? undefined : new Evacuation(name);
      nodes.loadSoon();
    } else {
      void change('drain');
    }
  }
</script>

<PageHeading title={name} back={{ href: '/ui/nodes', label: 'Nodes' }}>
  {#snippet detail()}<NodeState {node} />{/snippet}
  {#if asked.may('administer')}
    {#if node.registered}
      <button onclick={() => (question = 'unregister')}>Unregister …</button>
    {:else}
      <button class="main" onclick={() => change('register')}>Register</button>
    {/if}
    {#if node.draining}
      {#if !isWorking}<button onclick={() => askToDrain('move')}>Move its projects …</button>{/if}
      {#if !isWorking && node.running !== 0}<button onclick={() => askToDrain('stop')}>Stop its containers …</button>{/if}
      <button class="main" onclick={() => change('undrain')}>Take new containers again</button>
    {:else}
      <button onclick={() => askToDrain('stay')}>Drain …</button>
    {/if}
  {/if}
</PageHeading>

{#if node.state === 'lost'}
  <Warning tone="bad" text="{name} has not answered since {exact(node.since)}." open>
    <p>Its containers may still run. Look at the host, its network and the service: <code>systemctl status dockermod</code></p>
    <p>If the host is gone for good, <em>Unregister</em> frees the names of its containers and volumes.</p>
  </Warning>
{:else if node.state === 'engine-down'}
  <Warning tone="bad" text="The Docker engine of {name} has not answered since {exact(node.since)}." open><p>On the host: <code>systemctl status docker</code></p></Warning>
{/if}

{#if drain}
  <section class="card" aria-label="Drain">
    <p>{name} gets no new containers.</p>
    <label>
      {drain.isOver ? 'Stopped' : 'Stopping'} {drain.done} of {drain.total}
      <progress max={drain.total || 1} value={drain.total ? drain.done : drain.isOver ? 1 : undefined}></progress>
    </label>
    <p role="status">
      {#if drain.error}<span class="bad">{drain.error}</span>
      {:else if !drain.isOver}now: {drain.now}
      {:else if drain.done >= drain.total && drain.failures.length === 0}Nothing runs on {name} any more.
      {:else}The node stays draining, and “Stop its containers” does the rest.{/if}
    </p>
    {#if drain.failures.length > 0}
      <details>
        <summary class="bad">{count(drain.failures.length, 'container')} could not be stopped</summary>
        <ul>{#each drain.failures as failure (failure.name)}<li><strong>{failure.name}</strong>: {failure.error}</li>{/each}</ul>
      </details>
    {/if}
    {#if !drain.isOver}
      <div class="bar">
        <span class="soft">If you leave this page, no more containers are stopped. The node stays draining.</span>
        <button class="push" onclick={() => drain?.stopHere()}>Stop here</button>
      </div>
    {/if}
  </section>
{/if}

{#if evacuation}<EvacuationPanel {name} {evacuation} />{/if}

<section class="card" aria-label="Now">
  {#if node.state !== 'lost'}<div class="load"><NodeLoad {node} /></div>{/if}
  <NodeFacts {node} />
</section>

{#if node.state !== 'lost'}<HostHistory {name} />{/if}

{#if question === 'drain'}
  <Dialog title="Drain {name}?" onclose={() => (question = undefined)}>
    <p>{name} gets no new containers, until you undo it. Its {count(running, 'running container')} can stay, move, or stop now.</p>
    <div role="radiogroup" aria-label="Its containers">
      <label><input type="radio" name="choice" value="stay" bind:group={choice} /> Leave its containers as they are</label>
      <label><input type="radio" name="choice" value="move" bind:group={choice} /> Also move its projects, containers and volumes to other hosts</label>
      <label><input type="radio" name="choice" value="stop" bind:group={choice} /> Also stop its containers, one after the other</label>
    </div>
    {#if choice === 'move'}<Warning text="Each one is unavailable during its move, and then has the address of its new host." /><p class="soft">The drain goes on if you close this page.</p>{/if}
    {#if stops}<Warning text="Nothing starts them on another node. They stay down until you start them." />{/if}
    <p><button onclick={() => copy(`dockermod nodes drain ${name}${choice === 'stay' ? '' : ` --${choice}`}`)}>Copy as command</button></p>
    {#snippet buttons()}<button class={stops ? 'danger' : 'main'} onclick={begin}>Drain {name}{stops ? ` and stop ${count(running, 'container')}` : choice === 'move' ? ' and move' : ''}</button>{/snippet}
  </Dialog>
{:else if question === 'unregister'}
  <Dialog title="Unregister {name}?" onclose={() => (question = undefined)}>
    <p>Lists leave its containers out, and it gets no new ones. The containers go on running. {node.state === 'lost' ? 'The cluster forgets this lost node.' : ''}</p>
    {#snippet buttons()}<button class="danger" onclick={() => change('unregister')}>Unregister {name}</button>{/snippet}
  </Dialog>
{/if}

<style>
  .load {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(14rem, 1fr));
    gap: var(--space-3) var(--space-6);
  }

  section p {
    margin: 0;
  }

  [role='radiogroup'] label {
    display: flex;
    gap: var(--space-2);
    align-items: center;
    margin-bottom: var(--space-2);
  }

  progress {
    width: 100%;
  }
</style>
