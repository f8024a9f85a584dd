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
  const connect = $derived(`dockermod --node https://${location.hostname}:2376 --token-file ${file} context cluster\ndocker context use cluster`);
</script>

<Warning text="Copy the token now. The cluster does not store it." />
<textarea class="mono" aria-label="The new token" rows="4" readonly value={secret} onfocus={(event) => event.currentTarget.select()}></textarea>
<div class="bar">
  <button type="button" class="main" onclick={() => copy(secret)}><Copy /> Copy</button>
  <button type="button" onclick={() => saveFile(file, new Blob([`${secret}\n`], { type: 'application/octet-stream' }))}><Download /> Save as {file}</button>
</div>
<p class="soft">It signs in at {location.origin}/ui/ until {exact(issued.expires)}.</p>

{#if !issued.project}
  <p>To connect <code>docker</code>, its holder saves the file and runs:</p>
  <pre class="panel">{connect}</pre>
  <div><button type="button" onclick={() => copy(connect)}><Copy /> Copy the commands</button></div>
{/if}

<style>
  pre {
    padding: var(--space-2) var(--space-3);
    white-space: pre-wrap;
  }

  textarea {
    word-break: break-all;
    resize: none;
  }

  button {
    white-space: normal;
  }
</style>
