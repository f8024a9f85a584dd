<script lang="ts">
  import Copy from '@lucide/svelte/icons/copy';
  import Download from '@lucide/svelte/icons/download';
  import { copy } from '../shared/copy';
  import { exact } from '../shared/format';
  import { saveFile } from '../shared/save';
  import Warning from '../shared/Warning.svelte';
  import type { Token } from './tokens';

  let { issued }: { issued: Token } = $props();

  const secret = $derived(issued.token ?? '');
  const file = $derived(`${issued.project ?? issued.name}.token`);
</script>

<Warning text="Copy the token now. The cluster does not store it." />
<textarea class="mono" aria-label="The new token" rows="4" readonly value={secret} onfocus={(event) => event.currentTarget.select()}></textarea>
<div class="bar">
  <button type="button" class="main" onclick={() => copy(secret)}><Copy /> Copy</button>
  <button type="button" onclick={() => saveFile(file, new Blob([`${secret}\n`], { type: 'application/octet-stream' }))}><Download /> Save as {file}</button>
</div>
<p class="soft">It signs in at {location.origin}/ui/ until {exact(issued.expires)}.</p>

<style>
  textarea {
    word-break: break-all;
    resize: none;
  }

  button {
    white-space: normal;
  }
</style>
