<script lang="ts">
  import ExternalLink from '@lucide/svelte/icons/external-link';
  import { Answer } from '../api/answer.svelte';
  import { listingOf } from '../compose/link';
  import type { Listed } from '../objects/kinds';
  import Badge from '../shared/Badge.svelte';
  import { clock } from '../shared/clock.svelte';
  import { age, count, exact, number } from '../shared/format';
  import Warning from '../shared/Warning.svelte';
  import type { Overview } from './projects.svelte';

  interface Site {
    domain: string;
    path: string;
    owner?: string;
    services: string[];
    ready: number;
    replicas: number;
    certificate?: { source: string; expires: string };
  }

  let { project }: { project: Overview } = $props();

  const SOURCES: Record<string, string> = { acme: 'ACME certificate', cluster: "Certificate of the cluster's CA", dns: 'ACME certificate (DNS challenge)', own: 'Your own certificate' };

  const path = $derived(listingOf('containers/json', project.name));
  const ids = $derived(project.members.map(({ containerId }) => containerId).join());
  const listed = new Answer<Listed[]>(() => ids && path);
  const own = $derived(listed.value?.filter(({ Id }) => ids.includes(Id)) ?? []);
  /** A label that the ingress hosts refuse gives no site, but a problem with its domain. */
  const labelled = $derived([...new Set(own.flatMap(({ Labels }) => Object.entries(Labels ?? {})).flatMap(([name, value]) => (/^dockermod\.domain(\.|$)/.test(name) ? (value.match(/[^,\s]+/g) ?? []) : [])))]);
  const answer = new Answer<{ hosts: string[]; domains: Site[]; problems: string[] }>(() => '/cluster/domains', 10_000);
  const sites = $derived(answer.value?.domains.filter(({ owner, services }) => owner === project.members[0]?.owner && services.some((each) => each.startsWith(`${project.name}/`))) ?? []);
  const trafficPath = $derived(sites.length > 0 ? '/cluster/domains/traffic' : '');
  const traffic = new Answer<{ sites: Record<string, { requests: number; errors: number; seconds: number }>; missing: string[] }>(() => trafficPath, 10_000);
  const problems = $derived(answer.value?.problems.filter((text) => labelled.some((address) => text.includes(address.split('/')[0]!)) || (sites.length > 0 && answer.value?.hosts.some((host) => text.startsWith(`${host}:`)))) ?? []);
</script>

<section class="card" aria-label="Domains">
  <h2>Domains</h2>
  {#if answer.error}
    <Warning text="The domains cannot be read.">{answer.error}</Warning>
  {:else if labelled.length === 0 && sites.length === 0}
    {#if answer.value}<p class="soft">None. The label <code>dockermod.domain</code> gives a service a domain with HTTPS.</p>{/if}
  {:else if answer.value?.hosts.length === 0}
    <Warning text="No host serves {labelled.join(', ') || 'its domains'}. An administrator chooses one with “dockermod ingress add”." />
  {:else if answer.value}
    {#each sites as { domain, path, ready, replicas, certificate } (domain + path)}
      {const end = $derived(Date.parse(certificate?.expires ?? ''))}
      {const hour = $derived(traffic.value?.sites[domain + path])}
      <div>
        <div class="bar">
          {#if domain.startsWith('*')}
            <span>{domain}{path}</span>
          {:else}
            <a href="https://{domain}{path}" target="_blank" rel="noreferrer">{domain}{path === '/' ? '' : path} <ExternalLink /></a>
          {/if}
          <Badge shape={ready === replicas ? 'on' : ready > 0 ? 'sick' : 'failed'} tone={ready === replicas ? 'good' : 'bad'} text="{ready} of {replicas} ready" />
        </div>
        {#if !certificate}
          <span class="warn">No certificate yet, so browsers warn.</span>
        {:else}
          <span class={end < clock.now ? 'bad' : 'soft'} title={exact(end)}>{SOURCES[certificate.source] ?? 'Certificate'}, {end < clock.now ? 'expired' : `expires in ${age(clock.now, end)}`}</span>
        {/if}
        {#if hour}
          <div class="soft" title="“dockermod domains logs {domain}” lists the requests.">
            Last hour: {count(hour.requests, 'request')}{#if hour.requests > 0}, <span class={{ bad: hour.errors > 0 }}>{count(hour.errors, 'error')}</span>, {number(Math.round((hour.seconds * 1000) / hour.requests))} ms on average{/if}
          </div>
        {/if}
      </div>
    {:else}
      {#if problems.length === 0}<p class="soft">{labelled.join(', ')}: no replica gets requests.</p>{/if}
    {/each}
    {#each traffic.value?.missing ?? [] as text (text)}<p class="soft">Not counted: {text}</p>{/each}
    {#if problems.length > 0}<Warning text="{count(problems.length, 'problem')} can keep requests away.">{#each problems as text (text)}<p>{text}</p>{/each}</Warning>{/if}
  {/if}
</section>
