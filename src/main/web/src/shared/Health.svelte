<!-- The state of several containers, the same on each screen. -->
<script lang="ts">
  import { Answer } from '../api/answer.svelte';
  import type { Container } from '../api/types';
  import { listingOf } from '../compose/link';
  import { nodes } from '../data/nodes.svelte';
  import type { Listed } from '../objects/kinds';
  import Badge from './Badge.svelte';
  import { describeGroup, initServicesOf } from './state';

  let { members }: { members: Container[] } = $props();

  /** Only the labels of the other services tell an init service from a service that somebody has stopped. */
  const project = $derived(members.find(({ state, exitCode }) => state === 'exited' && !exitCode)?.labels['com.docker.compose.project']);
  const listed = new Answer<Listed[]>(() => (project ? listingOf('containers/json', project) : ''));
  const initServices = $derived(initServicesOf(listed.value ?? []));
</script>

<Badge {...describeGroup(members, (host) => nodes.find(host)?.state ?? 'up', initServices)} />
