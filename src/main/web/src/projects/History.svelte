<script lang="ts">
  import ArrowRight from '@lucide/svelte/icons/arrow-right';
  import Clock from '@lucide/svelte/icons/clock';
  import FileDiff from '@lucide/svelte/icons/file-diff';
  import Undo2 from '@lucide/svelte/icons/undo-2';
  import { node } from '../api/node.svelte';
  import type { Project } from '../compose/project.svelte';
  import { clock } from '../shared/clock.svelte';
  import Empty from '../shared/Empty.svelte';
  import { ago, exact, person } from '../shared/format';
  import Warning from '../shared/Warning.svelte';
  import DeployFiles from './DeployFiles.svelte';
  import RollbackDialog from './RollbackDialog.svelte';
  import { changesOf } from './run';
  import type { Deployed } from './types';

  let { project, onstarted }: { project: Project; onstarted: () => void } = $props();

  let deploys = $state.raw<Deployed[]>();
  let error = $state('');
  /** The files can hold secrets, so they are shown only on request. */
  let compared = $state<Record<number, boolean>>({});
  let chosen = $state.raw<Deployed>();

  const isRunning = $derived(project.isRunning);

  $effect(() => {
    void [isRunning, node.returns];
    node.json<{ deploys: Deployed[] }>(project.path('deploys')).then(
      (answer) => ([deploys, error] = [answer.deploys, '']),
      (failure: Error) => (error = failure.message),
    );
  });
</script>

{#if error}<Warning tone="bad" text={error} />{/if}
{#if deploys?.length}
  <ol class="panel" aria-label="Deploys">
    {#each deploys as deploy, i (deploy.number)}
      {@const before = deploys[i + 1]}
      <li>
        <div class="bar">
          <h2>Deploy {deploy.number}</h2>
          {#if i === 0}<span class="badge good">Latest</span>{/if}
          {#if deploy.rollbackTo}<span class="badge soft">Rollback to {deploy.rollbackTo}</span>{/if}
          <span class="push"></span>
          {#if before}
            <button aria-label="Differences of deploy {deploy.number}" aria-expanded={compared[deploy.number] ?? false} onclick={() => (compared[deploy.number] = !compared[deploy.number])}>
              <FileDiff /><span class="wordy">Differences</span>
            </button>
          {/if}
          <button disabled={isRunning} aria-label={i > 0 ? `Roll back to deploy ${deploy.number}` : undefined} onclick={() => (chosen = deploy)}>
            {#if i > 0}<Undo2 /> Roll back{:else}Deploy again{/if}
          </button>
        </div>
        <div class="soft">By {person(deploy.by)}, {ago(Date.parse(deploy.time), clock.now)} · {exact(deploy.time)}</div>
        {#each changesOf(deploy, before) as { service, from, to } (service)}
          <div>
            <strong>{service}</strong>
            {#if from}<del class="mono soft">{from}</del>{/if}
            {#if from && to}<ArrowRight /><span class="unseen">became</span>{/if}
            {#if to}<span class="mono">{to}</span>{/if}
            {#if before && !(from && to)}<span class="badge {to ? 'good' : 'bad'}">{to ? 'Added' : 'Removed'}</span>{/if}
          </div>
        {:else}
          <div class="soft">The same image tags as before.</div>
        {/each}
        {#if before && compared[deploy.number]}<DeployFiles {project} before={before.number} after={deploy.number} />{/if}
      </li>
    {/each}
  </ol>
  <p class="soft">The cluster keeps the last five deploys that succeeded. “Roll back” first shows which services differ from now.</p>
{:else if deploys}
  <Empty icon={Clock} title="No deploys yet"><p>Each deploy that succeeds, here or with <code>dockermod deploy</code>, becomes a version to roll back to.</p></Empty>
{/if}

{#if chosen}<RollbackDialog {project} deploy={chosen} {onstarted} onclose={() => (chosen = undefined)} />{/if}

<style>
  ol,
  p {
    padding: 0;
    margin: 0;
  }

  li {
    display: grid;
    gap: var(--space-1);
    padding: var(--space-3) var(--space-4);
    overflow-wrap: anywhere;
  }

  li + li {
    border-top: 1px solid var(--line);
  }
</style>
