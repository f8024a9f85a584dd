<script lang="ts">
  import { Answer } from '../api/answer.svelte';
  import { clock } from '../shared/clock.svelte';
  import { ago } from '../shared/format';
  import Warning from '../shared/Warning.svelte';

  interface Branch {
    project: string;
    owner: string;
    url: string;
    branch: string;
    paused: boolean;
    summary: string;
    checked?: string;
    state?: string;
  }

  let { name, owner }: { name: string; owner: string } = $props();

  const REFRESH = 20_000;

  const answer = new Answer<{ branches: Branch[] }>(() => '/cluster/git', REFRESH);
  const followed = $derived(answer.value?.branches.find((each) => each.project === name && each.owner === owner));
</script>

{#if followed}
  {const { branch, url, checked, summary, state, paused } = $derived(followed)}
  <Warning tone={state === 'failed' && !paused ? 'bad' : 'info'} text="It follows the branch {branch} of {url}, checked {checked ? ago(Date.parse(checked), clock.now) : 'never'}: {summary}" />
{/if}
