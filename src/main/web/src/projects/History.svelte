<script lang="ts">
  import ArrowRight from '@lucide/svelte/icons/arrow-right';
  import Clock from '@lucide/svelte/icons/clock';
  import FileDiff from '@lucide/svelte/icons/file-diff';
  import ScrollText from '@lucide/svelte/icons/scroll-text';
  import Undo2 from '@lucide/svelte/icons/undo-2';
  import { Answer } from '../api/answer.svelte';
  import type { Project } from '../compose/project.svelte';
  import Badge from '../shared/Badge.svelte';
  import { clock } from '../shared/clock.svelte';
  import Empty from '../shared/Empty.svelte';
  import { ago, exact, person } from '../shared/format';
  import Warning from '../shared/Warning.svelte';
  import DeployFiles from './DeployFiles.svelte';
  import DeployLogs from './DeployLogs.svelte';
  import RollbackDialog from './RollbackDialog.svelte';
  import { changesOf, failureOf } from './run';
  import type { Deployed } from './types';

  let { project, onstarted }: { project: Project; onstarted: () => void } = $props();

  /** The files can hold secrets, so they are shown only on request. */
  let compared = $state<Record<number, boolean>>({});
  let logged = $state<Record<number, boolean>>({});
  let chosen = $state.raw<Deployed>();

  const isRunning = $derived(project.isRunning);
  const answer = new Answer<{ deploys: Deployed[] }>(() => (void isRunning, project.path('deploys', { all: 'true' })));
  const deploys = $derived(answer.value?.deploys);
  const current = $derived(deploys?.find(({ failed }) => !failed));
</script>

{#if answer.error}<Warning tone="bad" text={answer.error} />{/if}
{#if deploys?.length}
  <ol class="panel" aria-label="Deploys">
    {#each deploys as deploy, i (deploy.number)}
      {const before = $derived(deploys.slice(i + 1).find(({ failed }) => !failed))}
      <li>
        <div class="bar">
          <h2>Deploy {deploy.number}</h2>
          {#if deploy.error || deploy.failed}<Badge shape="failed" tone="bad" text={deploy.failed ? 'failed' : 'incomplete'} />{/if}
          {#if deploy === current}<span class="badge good">{i === 0 ? 'Latest' : 'Last success'}</span>{/if}
          {#if deploy.rollbackTo}<span class="badge soft">Rollback to {deploy.rollbackTo}</span>{/if}
          {#if deploy.lostImages}<span class="badge soft">Image of {deploy.lostImages.join(', ')} is gone</span>{/if}
          <span class="push"></span>
          <button aria-label="Output of deploy {deploy.number}" aria-expanded={logged[deploy.number] ?? false} onclick={() => (logged[deploy.number] = !logged[deploy.number])}>
            <ScrollText /><span class="wordy">Output</span>
          </button>
          {#if before && !deploy.failed}
            <button aria-label="Differences of deploy {deploy.number}" aria-expanded={compared[deploy.number] ?? false} onclick={() => (compared[deploy.number] = !compared[deploy.number])}>
              <FileDiff /><span class="wordy">Differences</span>
            </button>
          {/if}
          {#if !deploy.failed}
            <button disabled={isRunning || !!deploy.lostImages} aria-label={deploy === current ? undefined : `Roll back to deploy ${deploy.number}`} onclick={() => (chosen = deploy)}>
              {#if deploy === current}Deploy again{:else}<Undo2 /> Roll back{/if}
            </button>
          {/if}
        </div>
        <div class="soft">By {person(deploy.by)}{deploy.author && ` (${deploy.author}, unverified)`}, {ago(Date.parse(deploy.time), clock.now)} · {exact(deploy.time)}{#if deploy.commit}{' · '}<span class="mono">{deploy.commit}</span>{/if}</div>
        {#if deploy.subject || deploy.commitAuthor}
          <div><bdi>{deploy.subject}</bdi>{#if deploy.commitAuthor}{' '}<span class="soft">· <bdi>{deploy.commitAuthor}</bdi></span>{/if}</div>
        {/if}
        {#if deploy.error}
          {const { reason, log } = $derived(failureOf(deploy))}
          <div class="bad">{reason}</div>
          {#if log}<pre class="output">{log}</pre>{/if}
        {/if}
        {#each deploy.failed ? [] : changesOf(deploy, before) as { service, from, to } (service)}
          <div>
            <strong>{service}</strong>
            {#if from}<del class="mono soft">{from}</del>{/if}
            {#if from && to}<ArrowRight /><span class="unseen">became</span>{/if}
            {#if to}<span class="mono">{to}</span>{/if}
            {#if before && !(from && to)}<span class="badge {to ? 'good' : 'bad'}">{to ? 'Added' : 'Removed'}</span>{/if}
          </div>
        {/each}
        {#if before || deploy.failed}
          {#each Object.entries(deploy.changes ?? {}) as [service, change] (service)}<div><strong>{service}</strong> <span class="soft">· {change}</span></div>{/each}
        {/if}
        {#each deploy.findings ?? [] as { kind, text, accepted }, i (i)}<div><strong>{accepted ? 'Accepted' : 'Not accepted'} {kind}</strong> <span class="soft">· {text}</span></div>{/each}
        {#if logged[deploy.number]}<DeployLogs {project} number={deploy.number} />{/if}
        {#if before && compared[deploy.number]}<DeployFiles {project} before={before.number} after={deploy.number} />{/if}
      </li>
    {/each}
  </ol>
  <p class="soft">The cluster keeps the last five deploys that succeeded, the last five that failed, and the last five failed builds. “Roll back” first shows which services differ from now.</p>
{:else if deploys}
  <Empty icon={Clock} title="No deploys yet"><p>Each deploy, here or with <code>dockermod deploy</code>, is listed, and one that succeeds becomes a version to roll back to.</p></Empty>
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
