<script lang="ts">
  import Box from '@lucide/svelte/icons/box';
  import Copy from '@lucide/svelte/icons/copy';
  import { node } from '../api/node.svelte';
  import { copy } from '../shared/copy';
  import Empty from '../shared/Empty.svelte';
  import IconButton from '../shared/IconButton.svelte';

  const COMMAND = 'docker run -d --name web busybox httpd -f';
</script>

<Empty icon={Box} title="There is no container yet">
  {#if node.may('create')}
    <p>Start one on any host, or connect the docker command to any node:</p>
    <p><code>{COMMAND}</code> <IconButton icon={Copy} label="Copy the command" onclick={() => copy(COMMAND)} /></p>
    <p><a class="button main" href="/ui/create">Create a container</a> <a class="button" href="/ui/projects">Deploy a project</a></p>
  {:else}
    <p>New containers appear here at once.</p>
  {/if}
</Empty>
