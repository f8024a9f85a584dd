<script lang="ts">
  import Gauge from '@lucide/svelte/icons/gauge';
  import KeyRound from '@lucide/svelte/icons/key-round';
  import Share from '@lucide/svelte/icons/share-2';
  import Users from '@lucide/svelte/icons/users';
  import { untrack } from 'svelte';
  import { node } from '../api/node.svelte';
  import { containers } from '../data/containers.svelte';
  import Empty from '../shared/Empty.svelte';
  import PageHeading from '../shared/PageHeading.svelte';
  import { route } from '../shared/route.svelte';
  import Tabs from '../shared/Tabs.svelte';
  import Warning from '../shared/Warning.svelte';
  import Audit from './Audit.svelte';
  import type { Limit } from './limits';
  import Owners from './Owners.svelte';
  import RevokeByName from './RevokeByName.svelte';
  import ShareDialog from './ShareDialog.svelte';
  import TokenDialog from './TokenDialog.svelte';
  import { membersOf, type Token } from './tokens';
  import TokenTable from './TokenTable.svelte';

  const INTERVAL = 10_000;

  let data = $state.raw<{ tokens: Token[]; shares: Token[]; limits: Limit[] }>();
  let error = $state('');
  let dialog = $state<'token' | 'share' | 'revoke'>();
  let showsRevoked = $state(false);
  let readings = 0;

  const isAdmin = $derived(node.may('administer'));
  const title = $derived(isAdmin ? 'People' : 'Limits and shares');
  const valid = (all: Token[] = []) => all.filter(({ revoked }) => !revoked);
  const members = $derived(membersOf(valid(data?.tokens)));
  const limits = $derived(data?.limits ?? []);
  const owners = $derived.by(() => {
    void containers.version;
    const all = isAdmin ? [...limits, ...containers.all()].flatMap(({ owner }) => owner || []).sort() : [node.me?.name ?? '', ...(node.me?.groups ?? []).map((group) => `@${group}`)];
    return [...new Set(all)];
  });
  const groups = $derived([...new Set([...[...members.keys()].map((group) => `@${group}`), ...owners.filter((owner) => owner.startsWith('@'))])].sort());
  const names = $derived([...new Set([...(data?.tokens ?? []).map(({ name }) => name), ...owners.filter((owner) => !owner.startsWith('@'))])]);
  const tabs = $derived((isAdmin ? ['Tokens', 'Groups', 'Limits', 'Shares', 'Audit'] : ['Limits', 'Shares']).map((name) => ({ name, href: `/ui/people/${name.toLowerCase()}` })));
  const tab = $derived((tabs.find(({ name }) => name.toLowerCase() === route.parts[1]) ?? tabs[0]!).name);

  async function load(): Promise<void> {
    const reading = ++readings;
    const list = async (path: string) => (await node.json<{ tokens: Token[] }>(path)).tokens;
    try {
      const [tokens, shares, { limits }] = await Promise.all([isAdmin ? list('/cluster/tokens') : [], list('/cluster/shares'), node.json<{ limits: Limit[] }>('/cluster/limits')]);
      if (reading === readings) {
        [data, error] = [{ tokens: tokens.filter(({ project }) => !project), shares, limits }, ''];
      }
    } catch (failure) {
      error = (failure as Error).message;
    }
  }

  function close(): void {
    dialog = undefined;
    void load();
  }

  $effect(() => {
    void [node.returns, tab];
    untrack(load);
    const timer = setInterval(() => document.hidden || node.signIn !== undefined || load(), INTERVAL);
    return () => clearInterval(timer);
  });
</script>

<svelte:head><title>{title} · DockerMod</title></svelte:head>

{#snippet list(kind: 'token' | 'share', all: Token[])}
  {const shown = $derived(showsRevoked ? all : valid(all))}
  {#if shown.length > 0}
    <TokenTable {kind} tokens={shown} onchange={load} />
  {:else if kind === 'token'}
    <Empty icon={KeyRound} title="No tokens are listed"><p>With a token, a person works with their own containers, without root access.</p></Empty>
  {:else}
    <Empty icon={Share} title="No project is shared"><p>A share lets somebody read the states and logs of one project.</p></Empty>
  {/if}
  {#if valid(all).length < all.length}<label class="bar"><input type="checkbox" bind:checked={showsRevoked} /> Show the revoked ones ({all.length - valid(all).length})</label>{/if}
{/snippet}

<div class="sheet">
  <PageHeading {title}>
    {#if tab === 'Shares'}
      <button class="main" onclick={() => (dialog = 'share')}><Share /> Share a project</button>
    {:else if isAdmin}
      <button class="main" onclick={() => (dialog = 'token')}><KeyRound /> Issue a token</button>
    {/if}
  </PageHeading>
  <Tabs label={title} {tabs} current={tab} />
  {#if error && tab !== 'Audit'}<Warning tone="bad" text={error} />{/if}
  {#if tab === 'Audit'}
    <Audit {names} />
  {:else if !data}
    {#if !error}<p class="soft" role="status">Loading …</p>{/if}
  {:else if tab === 'Tokens'}
    {@render list('token', data.tokens)}
    <div class="bar">
      <span class="soft">After a restart of all nodes, this list lacks tokens until they are used.</span>
      <button class="push" onclick={() => (dialog = 'revoke')}>Revoke by name …</button>
    </div>
  {:else if tab === 'Shares'}
    {@render list('share', data.shares)}
  {:else if tab === 'Groups' && groups.length === 0}
    <Empty icon={Users} title="There are no groups"><p>A group exists as soon as a token names it. Its members share what it owns.</p></Empty>
  {:else if tab === 'Groups'}
    <Owners owners={groups} {limits} {members} unlisted="This group has no limits, or owns nothing." />
  {:else if owners.length === 0}
    <Empty icon={Gauge} title="No user or group owns anything"><p>Each owner appears here with their use against the limits.</p></Empty>
  {:else}
    <Owners {owners} {limits} members={isAdmin ? members : undefined} unlisted={isAdmin ? 'No limits. Set them in /etc/dockermod/limits.yaml on each host.' : 'No limits.'} />
  {/if}
</div>

{#if dialog === 'token'}
  <TokenDialog known={names} onclose={close} />
{:else if dialog === 'share'}
  <ShareDialog onclose={close} />
{:else if dialog === 'revoke'}
  <RevokeByName onclose={close} />
{/if}
