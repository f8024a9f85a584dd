<script lang="ts">
  import { node } from '../api/node.svelte';
  import Field from '../create/Field.svelte';
  import { ago } from '../shared/format';
  import Warning from '../shared/Warning.svelte';
  import FormDialog from './FormDialog.svelte';
  import LoginFields from './LoginFields.svelte';

  let { onclose }: { onclose: () => void } = $props();

  type Logins = { registries: { registry: string; stored: string }[] };

  let logins = $state.raw<Logins>();
  let outcome = $state.raw<{ tone: 'good' | 'bad'; text: string }>();
  let registry = $state('');
  let username = $state('');
  let password = $state('');

  const fail = (failure: Error) => (outcome = { tone: 'bad', text: failure.message });
  const pathOf = (name: string) => `/cluster/registries/${encodeURIComponent(name)}`;

  node.json<Logins>('/cluster/registries').then((answer) => (logins = answer), fail);

  /** The cluster would store any login, so a daemon tries it first. */
  async function logIn(): Promise<void> {
    outcome = undefined;
    const name = registry.trim().replace(/^https?:\/\/|\/.*$/g, '');
    const serveraddress = name === 'docker.io' ? 'https://index.docker.io/v1/' : name;
    const { IdentityToken } = await node.json<{ IdentityToken?: string }>('/auth', { method: 'POST', body: { username, password, serveraddress } });
    logins = await node.json<Logins>(pathOf(name), { method: 'PUT', body: IdentityToken ? { username, identitytoken: IdentityToken } : { username, password } });
    outcome = { tone: 'good', text: `Logged in to ${name}.` };
    registry = username = password = '';
  }

  async function logOut(name: string): Promise<void> {
    logins = await node.json<Logins>(pathOf(name), { method: 'DELETE' });
    outcome = { tone: 'good', text: `Logged out of ${name}.` };
  }
</script>

<FormDialog title="Registry logins" action="Log in" cancel="Close" onsubmit={logIn} {onclose}>
  <p class="soft">The cluster stores them encrypted, for updates, compose projects, failovers and restores. A single pull asks for its own login.</p>
  {#each logins?.registries ?? [] as { registry: name, stored } (name)}
    <div class="bar panel">
      <strong>{name}</strong>
      <span class="soft">{ago(Date.parse(stored), Date.now())}</span>
      <button type="button" class="push" aria-label="Log out of {name}" onclick={() => logOut(name).catch(fail)}>Log out</button>
    </div>
  {/each}
  <Field title="Registry" hint="Docker Hub is docker.io">
    {#snippet children(control)}<input {...control} required bind:value={registry} placeholder="registry.example.com" />{/snippet}
  </Field>
  <LoginFields bind:username bind:password />
  {#if outcome}<div role="status"><Warning {...outcome} /></div>{/if}
</FormDialog>

<style>
  .panel {
    padding: var(--space-2) var(--space-3);
  }
</style>
