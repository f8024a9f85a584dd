<script lang="ts">
  import type { ClusterNode } from '../api/types';
  import Badge from '../shared/Badge.svelte';
  import { clock } from '../shared/clock.svelte';
  import { ago, exact } from '../shared/format';
  import { describeNode } from '../shared/state';

  let { node }: { node: ClusterNode } = $props();
</script>

<Badge {...describeNode(node)} />
<span class="soft" title={exact(node.since)}>{node.state === 'up' ? 'started ' : ''}{ago(Date.parse(node.since), clock.now)}</span>
