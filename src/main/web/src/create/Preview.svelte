<script lang="ts">
  import CircleCheck from '@lucide/svelte/icons/circle-check';
  import CircleMinus from '@lucide/svelte/icons/circle-minus';
  import { node } from '../api/node.svelte';
  import { nodes } from '../data/nodes.svelte';
  import { count as counted } from '../shared/format';
  import Warning from '../shared/Warning.svelte';

  interface Props {
    /** The message of POST / that would create the containers; undefined while the form is not complete. */
    message: Record<string, unknown> | undefined;
    /** Says why there is no message. */
    obstacle: string;
    onresult: (isPossible: boolean) => void;
  }

  interface Placement {
    nodes: { dockerInstance: string; count: number; reason: string }[];
    /** Why not all of them have a place. */
    error?: string;
    excluded: { dockerInstance: string; reason: string }[];
  }

  let { message, obstacle, onresult }: Props = $props();

  /** People type faster than the nodes should be asked. */
  const REST = 300;

  let placement = $state.raw<Placement>();
  let error = $state('');

  const body = $derived(message && JSON.stringify(message));
  /** A text, so that it changes only when a node comes or goes. */
  const usable = $derived(nodes.all.flatMap(({ dockerInstance, state }) => (state === 'up' ? [dockerInstance] : [])).join());

  $effect(() => {
    void [node.returns, usable];
    onresult(false);
    error = '';
    if (!body) {
      placement = undefined;
      return undefined;
    }
    const leaving = new AbortController();
    const timer = setTimeout(async () => {
      try {
        placement = await node.json<Placement>('/cluster/placement', { method: 'POST', body: JSON.parse(body), signal: leaving.signal });
        onresult(placement.nodes.length > 0 && !placement.error);
      } catch (failure) {
        if (!leaving.signal.aborted) {
          placement = undefined;
          error = (failure as Error).message;
        }
      }
    }, REST);
    return () => {
      clearTimeout(timer);
      leaving.abort();
    };
  });
</script>

<h2>Where it will go</h2>
<div aria-live="polite">
  {#if error}
    <Warning tone="bad" text={error} />
  {:else if !placement}
    <p class="soft">{body ? 'Checking …' : obstacle}</p>
  {:else}
    {#if placement.error}<Warning tone="bad" text={placement.error} />{/if}
    {#if placement.nodes.length === 0}<Warning tone="bad" text="No node can take {message?.instances ? 'them' : 'it'}." />{/if}
    <table>
      <tbody>
        {#each placement.nodes as { dockerInstance, count, reason } (dockerInstance)}
          <tr><td class="good" aria-label="gets containers"><CircleCheck /></td><td><strong>{dockerInstance}</strong></td><td>{counted(count, 'container')}</td><td>{reason}</td></tr>
        {/each}
        {#each placement.excluded as { dockerInstance, reason } (dockerInstance)}
          <tr class="soft"><td class={placement.nodes.length ? '' : 'bad'} aria-label="gets none"><CircleMinus /></td><td>{dockerInstance}</td><td></td><td>{reason}</td></tr>
        {/each}
      </tbody>
    </table>
  {/if}
</div>

<style>
  p {
    margin: 0;
  }

  td {
    padding-inline: 0 var(--space-3);
  }

  td:last-child {
    white-space: normal;
  }
</style>
