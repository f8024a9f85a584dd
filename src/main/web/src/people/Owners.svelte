<script lang="ts">
  import User from '@lucide/svelte/icons/user';
  import Users from '@lucide/svelte/icons/users';
  import Meter from '../shared/Meter.svelte';
  import { type Limit, titleOf } from './limits';

  interface Props {
    /** Users, and groups after `@`. */
    owners: string[];
    limits: Limit[];
    /** The people of each group, if the person may know them. */
    members?: Map<string, string[]>;
    /** What to say of an owner for whom the node lists no limits. */
    unlisted: string;
  }

  let { owners, limits, members, unlisted }: Props = $props();
</script>

{#each owners as owner (owner)}
  {const own = $derived(limits.filter((limit) => limit.owner === owner))}
  {const single = $derived(own.filter(({ used }) => used === undefined))}
  {const isGroup = $derived(owner.startsWith('@'))}
  <section class="card" aria-label={owner}>
    <div class="bar">
      {#if isGroup}<Users />{:else}<User />{/if}
      <h2>{owner}</h2>
      {#if isGroup && members}<span class="soft">{members.get(owner.slice(1))?.join(', ') ?? 'No member has a valid token'}</span>{/if}
      <a class="push" href="/ui/?q={encodeURIComponent(`owner:${owner}`)}">Show containers</a>
    </div>
    {#if own.length === 0}
      <p class="soft">{unlisted}</p>
    {:else}
      <div class="meters">
        {#each own.filter(({ used }) => used !== undefined) as { name, used = 0, usedText, usedBy, limit, limitText } (name)}
          <div>
            <Meter label={titleOf(name)} value={used} max={limit} text="{usedText} of {limitText}" />
            <p class="soft small">{usedBy}</p>
          </div>
        {/each}
      </div>
      {#if single.length > 0}<p class="soft">For each container: {single.map(({ name, limitText }) => `${titleOf(name).replace(/^./, (first) => first.toLowerCase())} ${limitText}`).join(', ')}.</p>{/if}
    {/if}
  </section>
{/each}

<style>
  .meters {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(20rem, 100%), 1fr));
    gap: var(--space-3) var(--space-6);
  }

  .meters > div {
    display: grid;
    gap: var(--space-1);
    align-content: start;
  }

  h2,
  p {
    margin: 0;
    overflow-wrap: anywhere;
  }

  .small {
    font-size: 0.86rem;
  }
</style>
