<script lang="ts">
  import Layers from '@lucide/svelte/icons/layers';
  import Plus from '@lucide/svelte/icons/plus';
  import { node } from '../api/node.svelte';
  import { containers } from '../data/containers.svelte';
  import { clock } from '../shared/clock.svelte';
  import Empty from '../shared/Empty.svelte';
  import { ago, exact, person } from '../shared/format';
  import PageHeading from '../shared/PageHeading.svelte';
  import { route } from '../shared/route.svelte';
  import Warning from '../shared/Warning.svelte';
  import Health from './Health.svelte';
  import Ports from './Ports.svelte';
  import { projects, serviceOf } from './projects.svelte';

  const search = $derived(route.query.get('q') ?? '');
  const shown = $derived(projects.all.filter(({ name, owner, host, members }) => [name, owner, host, ...members.map(serviceOf)].join(' ').toLowerCase().includes(search.trim().toLowerCase())));

  const distinct = (texts: string[]) => [...new Set(texts)].sort().join(', ');
</script>

<svelte:head><title>Projects · DockerMod</title></svelte:head>

<div class="sheet">
  <PageHeading title="Projects">
    <input type="search" aria-label="Search the projects" placeholder="Search" bind:value={() => search, (q) => route.set({ q })} />
    {#if node.may('create')}<a class="button main" href="/ui/compose"><Plus /> New project</a>{/if}
  </PageHeading>
  {#if projects.error}<Warning text="The list lacks the removed projects, and the times of the changes.">{projects.error}</Warning>{/if}
  {#if containers.isRemote}<Warning text="The cluster has more containers than this page holds, so projects and replicas are missing here." />{/if}
  {#if shown.length > 0}
    <div class="panel">
      <table class="fitted">
        <thead><tr><th>Project</th><th>State</th><th>Services</th><th>Hosts</th><th>Ports</th><th>Last change</th></tr></thead>
        <tbody>
          {#each shown as { name, host, owner, address, members, stored } (address)}
            <tr>
              <td class="long"><a href={address}>{name}</a> {#if owner}<span class="soft">of {owner}</span>{/if}</td>
              <td><Health {members} /></td>
              <td class="long">{distinct(members.map(serviceOf))}</td>
              <td class="long soft">{distinct(members.map(({ dockerInstance }) => dockerInstance)) || host}</td>
              <td><Ports {members} most={2} /></td>
              <td class="soft">
                {#if stored}<span title={exact(stored.changed)}>{ago(Date.parse(stored.changed), clock.now)} by {person(stored.by)}</span>
                {:else if !owner && node.may('create')}Started by compose{/if}
              </td>
            </tr>
          {/each}
        </tbody>
      </table>
    </div>
  {:else if projects.isLoaded}
    <Empty icon={Layers} title={search ? 'No project matches the search' : 'No projects yet'}>
      {#if !search && node.may('create')}<p>Paste a compose file or a <code>docker run</code> command into a new project, or run <code>dockermod deploy</code> in its folder.</p>{/if}
    </Empty>
  {/if}
</div>

<style>
  td:first-child a {
    font-weight: 600;
    text-decoration: none;
  }

  input {
    width: min(14rem, 40vw);
  }

  @media (width > 60rem) {
    td {
      padding-block: var(--space-3);
    }
  }
</style>
