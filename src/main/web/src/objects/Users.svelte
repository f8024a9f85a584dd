<script lang="ts">
  import { screenOf } from '../list/links';
  import { number } from '../shared/format';
  import { type Listed, withoutNode } from './kinds';

  let { users }: { users: Listed[] } = $props();

  const STEP = 100;

  let shown = $state(3);

  /** A linked container has further names, such as `/web/db`. */
  const nameOf = ({ Names }: Listed) => withoutNode(Names.find((name) => name.lastIndexOf('/') === 0) ?? Names[0] ?? '');
</script>

<span class="users">
  {#each users.slice(0, shown) as user (user.Id)}
    <span>
      <a href={screenOf({ name: nameOf(user), containerId: user.Id, dockerInstance: user.Nodes[0]! })}>{nameOf(user)}</a>
      {#if user.State !== 'running'}<span class="soft">({user.State})</span>{/if}
    </span>{' '}
  {/each}
  {#if users.length > shown}<button class="plain" onclick={() => (shown += STEP)}>and {number(users.length - shown)} more</button>{/if}
</span>

<style>
  .users > * {
    margin-right: var(--space-2);
  }

  a {
    display: inline-block;
    line-height: 24px;
  }

  button.plain {
    min-height: 24px;
    padding-block: 0;
    color: var(--soft);
  }
</style>
