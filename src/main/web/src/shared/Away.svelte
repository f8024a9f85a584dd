<!-- Says what a host that does not answer means for this screen, and leads to the way out. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { node } from '../api/node.svelte';
  import type { ClusterNode } from '../api/types';
  import { clock } from './clock.svelte';
  import { ago } from './format';
  import Warning from './Warning.svelte';

  interface Props {
    host: ClusterNode;
    /** The rest of the sentence, such as "so its images are missing". */
    effect: string;
    tone?: 'warn' | 'bad';
    /** Details that name the way out, in place of the button. */
    children?: Snippet;
  }

  let { host, effect, tone = 'warn', children }: Props = $props();

  const { dockerInstance: name, state: condition, since } = $derived(host);
</script>

<Warning {tone} {children} text="{condition === 'lost' ? '' : 'Docker on '}{name} stopped answering {ago(Date.parse(since), clock.now)}, {effect}.">
  {#snippet actions()}{#if !children && node.me?.role !== 'reader'}<a class="button" href="/ui/nodes/{name}">Open {name}</a>{/if}{/snippet}
</Warning>
