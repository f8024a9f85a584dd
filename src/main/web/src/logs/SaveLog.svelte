<script lang="ts">
  import Download from '@lucide/svelte/icons/download';
  import { node } from '../api/node.svelte';
  import { bytes } from '../shared/format';
  import { notices } from '../shared/notices.svelte';
  import { saveFile } from '../shared/save';
  import { fileOf } from './file';
  import { parametersOf, type Source } from './log.svelte';

  let { source, isMerged }: { source: Source; isMerged: boolean } = $props();

  const PATIENCE = 3_600_000;

  let saving = $state.raw<AbortController>();
  let size = $state(0);

  const label = $derived(source.search ? 'Save all hits' : source.since && Date.parse(source.since) > 0 ? 'Save this period' : 'Save the whole log');

  /** It goes on when the person goes to another screen. */
  async function save(): Promise<void> {
    saving = new AbortController();
    size = 0;
    const { signal } = saving;
    const hasNames = isMerged;
    try {
      const response = await node.ask(`/cluster/logs?${parametersOf(source)}`, { signal, patience: PATIENCE });
      const { name, content, flaw } = await fileOf(response, hasNames, (now) => (size = now));
      saveFile(name, content);
      if (flaw) {
        notices.fail(`${name} is not complete. ${flaw}`);
      }
    } catch (failure) {
      if (!signal.aborted) {
        notices.fail(`The log is not saved (${(failure as Error).message}). Try it again, or choose a shorter period.`);
      }
    } finally {
      saving = undefined;
    }
  }
</script>

<button onclick={() => (saving ? saving.abort() : save())}>
  <Download /><span class={{ wordy: !saving }}>{saving ? `Saving ${bytes(size)}: cancel` : label}</span>
</button>
