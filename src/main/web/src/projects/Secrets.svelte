<script lang="ts">
  import KeyRound from '@lucide/svelte/icons/key-round';
  import Plus from '@lucide/svelte/icons/plus';
  import Trash from '@lucide/svelte/icons/trash';
  import { Answer } from '../api/answer.svelte';
  import { node } from '../api/node.svelte';
  import FormDialog from '../objects/FormDialog.svelte';
  import { clock } from '../shared/clock.svelte';
  import Empty from '../shared/Empty.svelte';
  import { ago, exact, person } from '../shared/format';
  import IconButton from '../shared/IconButton.svelte';
  import Warning from '../shared/Warning.svelte';
  import SecretDialog from './SecretDialog.svelte';
  import type { Secret } from './types';

  let { project, files }: { project: string; files: string } = $props();

  const answer = new Answer<{ secrets: Secret[]; unasked?: string[] }>(() => `/cluster/secrets?project=${encodeURIComponent(project)}`);

  let edited = $state.raw<Partial<Secret>>();
  let removed = $state.raw<Secret>();

  const secrets = $derived(answer.value?.secrets ?? []);

  const pathOf = ({ name = '', project: scope = project, owner }: Partial<Secret>) => `/cluster/secrets/${encodeURIComponent(name)}?${new URLSearchParams({ project: scope, ...(owner && { owner }) })}`;

  async function change(secret: Partial<Secret>, method: string, body?: object): Promise<void> {
    await node.ask(pathOf(secret), { method, body });
    edited = removed = undefined;
    answer.reload();
  }
</script>

<div class="bar">
  <span class="soft">A deploy gives a secret to the services that use it. The web UI never shows a value.</span>
  <button class="push" onclick={() => (edited = {})}><Plus /> New secret</button>
</div>
{#if answer.error}<Warning tone="bad" text={answer.error} />{/if}
{#if answer.value?.unasked?.length}<Warning text="The containers on {answer.value.unasked.join(', ')} are not listed, and no secret can be removed, until all hosts answer." />{/if}
{#if secrets.some(({ outdated }) => outdated?.length)}
  <Warning text="Some containers have an old value until the next deploy.">{#snippet actions()}<a class="button" href={files}>Review and deploy</a>{/snippet}</Warning>
{/if}
{#if secrets.length > 0}
  <table class="panel fitted">
    <thead><tr><th>Secret</th><th>Used by</th><th>Last change</th><th><span class="unseen">Actions</span></th></tr></thead>
    <tbody>
      {#each secrets as secret (`${secret.owner}/${secret.project}/${secret.name}`)}
        {const { name, outdated = [], changed, by } = $derived(secret)}
        {const usedBy = $derived([...(secret.usedBy ?? []), ...(secret.neededBy ?? [])])}
        <tr>
          <td class="long"><strong class="mono">{name}</strong> {#if !secret.project}<span class="badge soft">all projects</span>{/if}</td>
          <td class="long" data-title="Used by">
            {usedBy.join(', ')}
            {#if outdated.length > 0}<span class="warn">{outdated.join(', ')} (old value)</span>{:else if usedBy.length === 0}<span class="soft">no container</span>{/if}
          </td>
          <td class="soft" title={exact(changed)}>{ago(Date.parse(changed), clock.now)} by {person(by)}</td>
          <td class="buttons">
            <button aria-label="New value of {name}" onclick={() => (edited = secret)}>New value …</button>
            <IconButton icon={Trash} label="Remove {name}" onclick={() => (removed = secret)} />
          </td>
        </tr>
      {/each}
    </tbody>
  </table>
{:else if answer.value}
  <Empty icon={KeyRound} title="No secrets yet"><p>Keep a password here instead of in <code>.env</code>, and write <code>{'${NAME:?}'}</code> in the compose file.</p></Empty>
{/if}

{#if edited}
  <SecretDialog name={edited.name} taken={secrets.filter((each) => each.project).map(({ name }) => name)} onset={(name, body) => change({ ...edited, name }, 'PUT', body)} onclose={() => (edited = undefined)} />
{:else if removed}
  <FormDialog title="Remove {removed.name}?" action="Remove" isDangerous onsubmit={() => change(removed!, 'DELETE')} onclose={() => (removed = undefined)}>
    <p>You cannot get its value back{removed.project ? '' : ', and all projects lose it'}. The node refuses while a container has it.</p>
  </FormDialog>
{/if}

<style>
  .buttons :global(button) {
    vertical-align: middle;
  }
</style>
