<script lang="ts">
  import { onMount } from 'svelte';
  import { node } from '../api/node.svelte';
  import type { Project } from '../compose/project.svelte';
  import Dialog from '../shared/Dialog.svelte';
  import Warning from '../shared/Warning.svelte';
  import Findings from './Findings.svelte';
  import { acceptance, allAccepted, findingsOf } from './findings';
  import Plan from './Plan.svelte';
  import type { Checked, Deployed } from './types';

  let { project, deploy, onstarted, onclose }: { project: Project; deploy: Deployed; onstarted: () => void; onclose: () => void } = $props();

  let checked = $state.raw<Checked>();
  let error = $state('');
  let accepted = $state.raw<string[]>([]);

  const findings = $derived(findingsOf(checked));

  const fail = (failure: Error) => (error = failure.message);

  onMount(() => {
    node.json<Checked>(project.path('rollback/preview', { to: String(deploy.number) }), { method: 'POST', body: {} }).then((answer) => (checked = answer), fail);
  });
</script>

<Dialog title="Return {project.name} to deploy {deploy.number}?" {onclose}>
  <div>
    <p>The project gets the files and the images that it had then. The data in its volumes stays as it is now.</p>
    {#if checked}
      <Plan steps={checked.services} />
      <Findings {findings} bind:accepted />
    {:else if !error}
      <p class="soft" role="status">Comparing it with what runs now …</p>
    {/if}
    {#if error}<Warning tone="bad" text={error} />{/if}
  </div>
  {#snippet buttons()}
    <button class="main" disabled={!checked || project.isRunning || !allAccepted(findings, accepted)} onclick={() => project.rollBack(deploy.number, acceptance(findings, accepted), onstarted).catch(fail)}>Roll back</button>
  {/snippet}
</Dialog>

<style>
  div {
    display: grid;
    gap: var(--space-3);
  }

  p {
    margin: 0;
  }
</style>
