<script lang="ts">
  import { untrack } from 'svelte';
  import type { Project } from '../compose/project.svelte';
  import Field from '../create/Field.svelte';
  import FormDialog from '../objects/FormDialog.svelte';

  let { project, service, now, onedited, onclose }: { project: Project; service: string; now: number; onedited: () => void; onclose: () => void } = $props();

  let replicas = $state(untrack(() => now));

  async function edit(): Promise<void> {
    const { withReplicas } = await import('../compose/replicas');
    if (!project.isChanged) {
      await project.open();
    }
    project.files = withReplicas(project.files, service, replicas);
    onclose();
    onedited();
  }
</script>

<FormDialog title="Scale {service}" action="Review the change" onsubmit={edit} {onclose}>
  <Field title="Replicas">
    {#snippet children(control)}<input {...control} type="number" required min="0" max="1000" bind:value={replicas} />{/snippet}
  </Field>
  <p class="soft">This edits the compose file, so that later deploys keep the number. You see the plan before you deploy. If the file is also in git, change it there, too.</p>
</FormDialog>
