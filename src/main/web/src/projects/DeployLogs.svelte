<script lang="ts">
  import { Answer } from '../api/answer.svelte';
  import type { Project } from '../compose/project.svelte';
  import type { Deployed } from './types';

  let { project, number }: { project: Project; number: number } = $props();

  const answer = new Answer<{ deploys: Deployed[] }>(() => project.path('deploys', { all: 'true', logs: `${number}` }));

  const deploy = $derived(answer.value?.deploys.find((each) => each.number === number));
  const logs = $derived([...(deploy?.log ? [['Output of the deploy', deploy.log]] : []), ...Object.entries(deploy?.replaced ?? {}).map(([name, log]) => [`Replaced ${name}`, log])]);
</script>

{#each logs as [title, log] (title)}
  <details open={logs.length < 4 || log === deploy?.log}>
    <summary>{title}</summary>
    <pre class="output">{log?.trimEnd() || 'It wrote nothing.'}</pre>
  </details>
{:else}
  <div class={answer.error ? 'bad' : 'soft'} role="status">{answer.error || (answer.value ? 'The cluster has no output of this deploy.' : 'Reading the logs …')}</div>
{/each}

<style>
  summary {
    line-height: 24px;
  }
</style>
