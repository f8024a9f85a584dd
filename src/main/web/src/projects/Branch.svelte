<script lang="ts">
  import { Answer } from '../api/answer.svelte';
  import { node } from '../api/node.svelte';
  import { clock } from '../shared/clock.svelte';
  import { ago } from '../shared/format';
  import { notices } from '../shared/notices.svelte';
  import Warning from '../shared/Warning.svelte';
  import AcceptDialog from './AcceptDialog.svelte';
  import { type Branch, objectionsOf, pathToAccept } from './branch';
  import { type Run, statesOf } from './run';

  let { name, owner }: { name: string; owner: string } = $props();

  const REFRESH = 20_000;

  const answer = new Answer<{ branches: Branch[] }>(() => '/cluster/git', REFRESH);
  const followed = $derived(answer.value?.branches.find((each) => each.project === name && each.owner === owner));

  /** The dialog keeps what it has shown, also if a new commit arrives meanwhile. */
  let reviewed = $state.raw<Branch>();
  let run = $state.raw<Run>();

  async function deploy(seen: Branch): Promise<void> {
    reviewed = undefined;
    run = { lines: [], isOver: false };
    try {
      for await (const state of statesOf(await node.ask(pathToAccept(seen), { method: 'POST' }), run, node.name)) {
        run = state;
      }
      if (!run.error) {
        notices.say(`The project ${name} is deployed.`);
        run = undefined;
      }
    } catch (failure) {
      run = { lines: [], isOver: true, error: (failure as Error).message };
    }
    answer.reload();
  }
</script>

{#snippet output()}<pre class="output">{run?.lines.join('\n') || 'It has written nothing.'}</pre>{/snippet}

{#if run && !run.isOver}
  <Warning tone="info" text="The accepted commit is being deployed …" children={output} />
{:else if followed}
  {const { branch, url, checked, commit, summary, state, paused } = $derived(followed)}
  {const objects = $derived(objectionsOf(followed).length > 0)}
  {const news = $derived(objects ? `the deploy of the commit ${commit?.slice(0, 12)} has objections, so nothing has changed.` : summary)}
  <Warning tone={state === 'failed' && !paused ? 'bad' : 'info'} text="It follows the branch {branch} of {url}, checked {checked ? ago(Date.parse(checked), clock.now) : 'never'}: {news}">
    {#snippet actions()}{#if objects}<button onclick={() => (reviewed = followed)}>Review and accept …</button>{/if}{/snippet}
  </Warning>
  {#if run?.error}<Warning tone="bad" text={run.error} children={output} />{/if}
{/if}
{#if reviewed}
  {const seen = $derived(reviewed)}
  <AcceptDialog followed={seen} onaccept={() => void deploy(seen)} onclose={() => (reviewed = undefined)} />
{/if}
