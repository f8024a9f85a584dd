<script lang="ts">
  import Dialog from '../shared/Dialog.svelte';
  import { type Branch, objectionsOf } from './branch';
  import { allAccepted } from './findings';
  import Findings from './Findings.svelte';

  let { followed, onaccept, onclose }: { followed: Branch; onaccept: () => void; onclose: () => void } = $props();

  let accepted = $state<string[]>([]);

  const findings = $derived(objectionsOf(followed));
</script>

<Dialog title="Deploy the commit {followed.commit?.slice(0, 12)} all the same?" {onclose}>
  <p>You accept these objections only for this commit of {followed.branch}.</p>
  <Findings {findings} bind:accepted />
  {#snippet buttons()}<button class="danger" disabled={!allAccepted(findings, accepted)} onclick={onaccept}>Deploy</button>{/snippet}
</Dialog>
