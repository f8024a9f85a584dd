<script lang="ts">
  import { containers } from '../data/containers.svelte';
  import { nodes } from '../data/nodes.svelte';
  import type { Container } from '../api/types';
  import { clock } from './clock.svelte';
  import { age, exact, timeOfDay } from './format';
  import Mark from './Mark.svelte';
  import { describe } from './state';

  let { container }: { container: Container } = $props();

  const node = $derived(nodes.find(container.dockerInstance));
  const state = $derived(describe(container, node?.state ?? 'up'));
  /** The node is away, and this is how old its state is. */
  const asOf = $derived(state.tone === 'unknown' ? containers.nodes.find(({ dockerInstance }) => dockerInstance === container.dockerInstance)?.asOf : undefined);
  const since = $derived((container.since ?? container.created) * 1000);
</script>

<span class="state is-{state.tone}" title="{state.text} since {exact(since)}">
  <Mark shape={state.shape} tone={state.tone} />
  <span class="cut">{state.text}{#if asOf}<span class="as-of">{` at ${timeOfDay(asOf)}`}</span>{/if}{#if state.isEnded}<span class="since">, {age(since, clock.now)}</span>{/if}</span>
</span>

<style>
  .state {
    display: inline-flex;
    gap: var(--space-1);
    align-items: center;
    max-width: 100%;
    vertical-align: top;
  }

  .is-bad {
    color: var(--bad);
  }

  .is-warn {
    color: var(--warn);
  }

  .is-off,
  .is-unknown,
  .since {
    color: var(--soft);
  }
</style>
