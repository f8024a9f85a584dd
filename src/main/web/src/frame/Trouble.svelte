<script lang="ts">
  import { node } from '../api/node.svelte';
  import { clock } from '../shared/clock.svelte';
  import { age, timeOfDay } from '../shared/format';
  import { notices } from '../shared/notices.svelte';
  import { route } from '../shared/route.svelte';
  import Warning from '../shared/Warning.svelte';

  // a move loses all messages; an edit and an action on many containers leave their own mark in the address
  if (route.hasMoved && !route.query.has('unanswered') && !route.query.has('unfinished')) {
    notices.fail(`The node of this page stopped answering, so the web UI moved to ${node.name}. If a change or a transfer was under way, look at its result before you repeat it.`);
  }
</script>

{#if node.brokenSince !== undefined}
  <div>
    <Warning tone="bad" text="{node.name || 'The node'} does not answer since {timeOfDay(node.brokenSince)} ({age(node.brokenSince, clock.now)}).">
      <p>You see the state of that moment, and cannot change anything. This page tries again, and looks for another node.</p>
    </Warning>
  </div>
{/if}

<style>
  div {
    padding: var(--space-3) var(--gutter) 0;
  }
</style>
