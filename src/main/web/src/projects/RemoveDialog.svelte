<script lang="ts">
  import { node } from '../api/node.svelte';
  import type { Project } from '../compose/project.svelte';
  import { nodes } from '../data/nodes.svelte';
  import Dialog from '../shared/Dialog.svelte';
  import { notices } from '../shared/notices.svelte';
  import { route } from '../shared/route.svelte';
  import Warning from '../shared/Warning.svelte';
  import { projects } from './projects.svelte';
  import type { Purge } from './types';

  let { project, onstarted, onclose }: { project: Project; onstarted: () => void; onclose: () => void } = $props();

  let purges = $state(false);
  let volumes = $state(false);
  let plan = $state.raw<Purge>();
  let error = $state('');

  /** Its name can belong to a new project by now, so only its own files go. */
  const isHostGone = $derived(!nodes.find(project.host));
  const preview = $derived(purges ? project.path('purge/preview', { volumes: String(volumes) }) : '');

  $effect(() => {
    let isCurrent = true;
    [plan, error] = [undefined, ''];
    if (preview) {
      node.json<Purge>(preview, { method: 'POST' }).then((answer) => isCurrent && (plan = answer), (failure: Error) => isCurrent && (error = failure.message));
    }
    return () => void (isCurrent = false);
  });

  /** The dialog closes first, so all that is needed later is read before. */
  async function remove(removed: Project, started: () => void): Promise<void> {
    const [onlyFiles, purge] = [isHostGone, plan && { volumes: String(volumes), digest: plan.digest }];
    onclose();
    await (onlyFiles ? node.ask(removed.path('files'), { method: 'DELETE' }) : removed.remove(started, purge));
    if (onlyFiles || (purge && !removed.run?.error)) {
      removed.files = { ...removed.saved };
      await projects.load();
      notices.say(`${removed.name} is removed`);
      if (route.parts[1] === removed.name) {
        route.go('/ui/projects');
      }
    }
  }
</script>

{#snippet parts(title: string, items: Purge['items'])}
  {#if items.length}
    <h3>{title}</h3>
    <ul aria-label={title}>
      {#each items as { kind, name, node: host, stays }}
        <li><span class="soft">{kind}</span> {name}{host && ` on ${host}`}{#if stays}<span class="soft">: {stays}</span>{/if}</li>
      {/each}
    </ul>
  {/if}
{/snippet}

<Dialog title="Remove the project {project.name}?" {onclose}>
  {#if isHostGone}
    <p>Its host is gone. This deletes the files and the history that the cluster keeps, with their images.</p>
  {:else}
    <p>Compose stops and deletes its containers and networks. Its backups, and its folder on the host, stay.</p>
    <label><input type="checkbox" bind:checked={purges} /> Also delete the files, history, logs, secrets and images that the cluster keeps</label>
    <label><input type="checkbox" bind:checked={() => purges && volumes, (value) => (volumes = value)} disabled={!purges} /> Also delete its volumes, with their data</label>
  {/if}
  {#if plan}
    {@render parts('Deleted for good', plan.items.filter(({ stays }) => !stays))}
    {@render parts('Kept', plan.items.filter(({ stays }) => stays))}
  {:else if error}
    <Warning tone="bad" text={error} />
  {:else if purges}
    <p class="soft" role="status">Asking all hosts …</p>
  {/if}
  {#snippet buttons()}<button class="danger" disabled={purges && !plan} onclick={() => remove(project, onstarted).catch((failure: Error) => notices.fail(failure.message))}>Remove</button>{/snippet}
</Dialog>

<style>
  label {
    display: flex;
    gap: var(--space-2);
    align-items: center;
    margin-block: var(--space-3);
  }

  li {
    overflow-wrap: anywhere;
  }
</style>
