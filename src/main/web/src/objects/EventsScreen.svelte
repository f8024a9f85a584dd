<script lang="ts">
  import PageHeading from '../shared/PageHeading.svelte';
  import EventList from './EventList.svelte';
</script>

<svelte:head><title>Events · DockerMod</title></svelte:head>

<div class="sheet">
  <PageHeading title="Events">{#snippet detail()}of all nodes, the newest first{/snippet}</PageHeading>
  <EventList />
</div>
