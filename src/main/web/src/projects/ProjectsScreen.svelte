<script lang="ts">
  import { node } from '../api/node.svelte';
  import { ports } from '../data/ports.svelte';
  import { problems } from '../data/problems.svelte';
  import { route } from '../shared/route.svelte';
  import ProjectList from './ProjectList.svelte';
  import ProjectScreen from './ProjectScreen.svelte';
  import { projects } from './projects.svelte';

  /** Many containers change together. */
  const PAUSE = 500;

  const [screen, name = '', tab = ''] = $derived(route.parts);
  const place = $derived({ name, host: route.query.get('node') ?? '', owner: route.query.get('owner') ?? undefined });
  const running = $derived(projects.all.filter((each) => !name || each.name === name).flatMap(({ members }) => members.filter(({ state }) => state === 'running')));
  const runs = $derived(running.map(({ containerId }) => containerId).join());

  let timer: ReturnType<typeof setTimeout> | undefined;

  void projects.load();

  $effect(() => problems.watch());

  $effect(() => ports.look(running));

  $effect(() => {
    void [runs, node.returns];
    timer ??= setTimeout(() => ((timer = undefined), projects.load()), PAUSE);
  });
</script>

{#if name || screen === 'compose'}
  {#key JSON.stringify(place)}<ProjectScreen {place} tab={screen === 'compose' ? 'files' : tab} />{/key}
{:else}
  <ProjectList />
{/if}
