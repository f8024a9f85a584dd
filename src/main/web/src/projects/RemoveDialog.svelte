<script lang="ts">
  import { node } from '../api/node.svelte';
  import type { Project } from '../compose/project.svelte';
  import { nodes } from '../data/nodes.svelte';
  import Dialog from '../shared/Dialog.svelte';
  import { notices } from '../shared/notices.svelte';
  import { route } from '../shared/route.svelte';
  import { projects } from './projects.svelte';

  let { project, hasFiles, onstarted, onclose }: { project: Project; hasFiles: boolean; onstarted: () => void; onclose: () => void } = $props();

  let deletesFiles = $state(false);

  /** The dialog closes first, so all that is needed later is a parameter. */
  async function remove(removed: Project, started: () => void, deletes: boolean): Promise<void> {
    onclose();
    const isHostGone = !nodes.find(removed.host);
    if (!isHostGone) {
      await removed.remove(started);
    }
    if (deletes && (isHostGone || !removed.run?.error)) {
      await node.ask(removed.path('files'), { method: 'DELETE' });
      removed.files = { ...removed.saved };
      await projects.load();
      notices.say(`${removed.name} is removed`);
      if (route.parts[1] === removed.name) {
        route.go('/ui/projects');
      }
    }
  }
</script>

<Dialog title="Remove the project {project.name}?" {onclose}>
  <p>Compose stops and deletes its containers and networks. Its volumes, and its folder on the host, stay.</p>
  {#if hasFiles}<label><input type="checkbox" bind:checked={deletesFiles} /> Also delete the files and the history that the cluster keeps, with earlier built images</label>{/if}
  {#snippet buttons()}<button class="danger" onclick={() => remove(project, onstarted, deletesFiles).catch((failure: Error) => notices.fail(failure.message))}>Remove</button>{/snippet}
</Dialog>

<style>
  label {
    display: flex;
    gap: var(--space-2);
    align-items: center;
    margin-top: var(--space-3);
  }
</style>
