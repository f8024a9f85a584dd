<script lang="ts">
  import Rocket from '@lucide/svelte/icons/rocket';
  import { untrack } from 'svelte';
  import { node } from '../api/node.svelte';
  import type { Container } from '../api/types';
  import { nodes } from '../data/nodes.svelte';
  import Warning from '../shared/Warning.svelte';
  import Check from './Check.svelte';
  import Difference from './Difference.svelte';
  import Editor from './Editor.svelte';
  import { MAIN, nameIn } from './files';
  import { locate } from './outline';
  import type { Project } from './project.svelte';

  let { project, isNew, members, onstarted }: { project: Project; isNew: boolean; members: Container[]; onstarted: () => void } = $props();

  let editor = $state<Editor>();
  let plan = $state<HTMLElement>();
  /** Why the files did not open, or why the host has refused them. */
  let refusal = $state('');
  let error = $state('');
  let summary = $state('');
  let isValid = $state(false);
  let lastProposal = '';

  const hasFiles = $derived(Object.keys(project.saved).length > 0);
  const isOpen = $derived(isNew || hasFiles || project.opened !== undefined);
  const proposal = $derived(isNew ? nameIn(project.files[MAIN] ?? '') : '');
  const mistake = $derived(error ? locate(error, untrack(() => ({ ...project.files }))) : undefined);

  const fail = (failure: Error) => (refusal = failure.message);

  $effect(() => {
    if (proposal && untrack(() => project.name) === lastProposal) {
      project.name = lastProposal = proposal;
    }
  });

  $effect(() => {
    void node.returns;
    if (!untrack(() => isOpen)) {
      untrack(() => project.open()).then(() => (refusal = ''), fail);
    }
  });

  function deploy(event: SubmitEvent): void {
    event.preventDefault();
    refusal = '';
    project.deploy(onstarted).catch(fail);
  }
</script>

{#if !isOpen}
  <p role="status" class={refusal ? 'bad' : 'soft'}>{refusal || 'Reading the files …'}</p>
{:else}
  {#each project.opened?.warnings ?? [] as text (text)}<Warning {text} />{/each}
  {#if !isNew && !hasFiles}<Warning tone="info" text="The cluster has no file of this project for you. Paste or open it to see what would change." />{/if}
  {#if project.canGoBack}
    <Warning text="These are the files of a deploy that did not succeed.">
      {#snippet actions()}<button onclick={() => (project.files = project.filesBefore)}>Load the previous files</button>{/snippet}
    </Warning>
  {/if}
  <div class="columns" style:--around={isNew ? '13rem' : '16.5rem'}>
    <Editor {project} {mistake} bind:this={editor} />
    <div class="side">
      <form id="project" class="card" hidden={members.length > 0 && !isNew} onsubmit={deploy}>
        {#if isNew}<label>Name <input required bind:value={project.name} placeholder="shop" spellcheck="false" autocapitalize="off" /></label>{/if}
        <label>
          Host
          <select bind:value={project.host} disabled={project.isRunning}>
            {#if !nodes.find(project.host)}<option>{project.host}</option>{/if}
            {#each nodes.all as { dockerInstance, state, draining } (dockerInstance)}
              <option value={dockerInstance} disabled={state !== 'up' || draining}>{dockerInstance}{state !== 'up' ? ` (${state})` : draining ? ' (draining)' : ''}</option>
            {/each}
          </select>
        </label>
      </form>
      <section class="card" bind:this={plan}>
        <Check {project} {isNew} owner={members[0]?.owner} {mistake} bind:isValid bind:error bind:summary onadd={(file) => editor?.add(file)} onshow={() => editor?.show()} />
        {#if project.canPull}<label class="option"><input type="checkbox" bind:checked={project.pulls} /> Pull the newest image of each tag</label>{/if}
        {#if members.length > 0}<label class="option"><input type="checkbox" bind:checked={project.recreate} /> Also recreate the unchanged containers</label>{/if}
      </section>
      {#if hasFiles && project.isChanged}
        <section class="card">
          <div class="bar"><h2>Your changes</h2><button class="push" onclick={() => project.open().catch(fail)}>Discard</button></div>
          <Difference before={project.saved} after={project.files} />
        </section>
      {/if}
    </div>
  </div>
  <div class="foot">
    {#if refusal}<Warning tone="bad" text={refusal} />{/if}
    <div class="bar">
      {#if summary}<button class={['plain', { bad: error }]} onclick={() => (mistake ? editor?.show() : plan?.scrollIntoView())}><span class="cut">{summary}</span></button>{/if}
      <button class="main push" form="project" disabled={!isValid || !project.isAccepted}><Rocket /> Deploy</button>
    </div>
  </div>
{/if}

<style>
  .columns,
  .side,
  .foot {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-4);
    align-items: start;
  }

  form {
    grid-template-columns: repeat(auto-fit, minmax(8rem, 1fr));
  }

  form[hidden] {
    display: none;
  }

  label {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-1);
  }

  .option {
    display: flex;
    gap: var(--space-2);
    align-items: center;
  }

  .foot {
    position: sticky;
    bottom: 0;
    gap: var(--space-2);
    padding: var(--space-3) var(--space-1);
    margin: 0 calc(-1 * var(--space-1)) calc(-1 * var(--space-4));
    background: var(--page);
    border-top: 1px solid var(--line);
  }

  .foot .bar {
    flex-wrap: nowrap;
  }

  .foot .main {
    flex: none;
    padding-inline: var(--space-5);
  }

  @media (width >= 60rem) {
    .columns {
      grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
    }
  }
</style>
