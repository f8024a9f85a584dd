<script lang="ts">
  import type { ClusterNode } from '../api/types';
  import { clock } from '../shared/clock.svelte';
  import { ago, exact } from '../shared/format';
  import Mark from '../shared/Mark.svelte';
  import { describeNode } from '../shared/state';

  let { node }: { node: ClusterNode } = $props();

  const shown = $derived(describeNode(node));
</script>

<span class="badge {shown.tone}"><Mark shape={shown.shape} tone={shown.tone} /> {shown.text}</span>
<span class="soft" title={exact(node.since)}>{node.state === 'up' ? 'started ' : ''}{ago(Date.parse(node.since), clock.now)}</span>
