<script lang="ts">
  import { node } from '../api/node.svelte';
  import { nodes } from '../data/nodes.svelte';
  import { missingIn } from './files';
  import { filesOf } from './link';
  import type { Checked, Project } from './project.svelte';

  interface Props {
    project: Project;
    isNew: boolean;
    /** Whether compose has accepted the files as they are now. */
    isValid: boolean;
    onadd: (file: string) => void;
  }

  let { project, isNew, isValid = $bindable(), onadd }: Props = $props();

  const WORDS = { create: 'is new', recreate: 'is replaced', scale: 'is scaled', start: 'starts', restart: 'restarts', run: 'runs again', remove: 'is removed', keep: 'stays as it is' };
  const TONES = { create: 'good', recreate: 'warn', scale: 'warn', start: 'good', restart: 'warn', run: 'good', remove: 'bad', keep: 'soft' };

  /** The check waits for a pause in the typing. */
  const PAUSE = 500;

  let checked = $state.raw<Checked>();
  let error = $state('');
  let attempts = $state(0);

  const isEmpty = $derived(Object.values(project.files).every((text) => !text.trim()));
  const isTaken = $derived(isNew && checked?.services.some(({ action, containers }) => action === 'remove' || (action !== 'create' && containers > 0)));
  const isRunning = $derived(project.isRunning);
  const isHostUp = $derived(nodes.isUp(project.host));
  const lacksVariables = $derived(/variable is not set|required variable/.test(error + checked?.warnings) && !('.env' in project.files));
  const missing = $derived(missingIn(error + checked?.objections) ?? (lacksVariables ? '.env' : undefined));

  $effect(() => {
    void [node.returns, isHostUp, attempts];
    const [path, body] = [project.path('check'), project.draft];
    isValid = false;
    if (isEmpty || isRunning) {
      [checked, error] = [undefined, ''];
      return;
    }
    const outdated = new AbortController();
    const timer = setTimeout(async () => {
      try {
        checked = await node.json<Checked>(path, { method: 'POST', body, signal: outdated.signal });
        [isValid, error] = [!isTaken, ''];
        project.objections = checked.objections ?? [];
      } catch (failure) {
        if (!outdated.signal.aborted) {
          [checked, error] = [undefined, (failure as Error).message];
        }
      }
    }, PAUSE);
    return () => {
      clearTimeout(timer);
      outdated.abort();
    };
  });
</script>

<h2>What will change</h2>
<div aria-live="polite">
  {#if error}
    <p class="bad">{error}</p>
  {:else if isTaken}
    <p class="bad">This host already has a project {project.name}: <a href={filesOf(project.name, project.host)}>open it</a>, or choose another name.</p>
  {:else if checked}
    <ul aria-label="Services">
      {#each checked.services as { service, action, image, containers, reason } (service)}
        <li><strong>{service}</strong> <span class={TONES[action]}>{WORDS[action]}</span> <span class="soft">· {containers > 1 || action === 'scale' ? `${containers} × ` : ''}{image}{reason ? `. ${reason}` : ''}</span></li>
      {/each}
    </ul>
    {#each checked.objections ?? [] as objection (objection)}<p class="bad">{objection}</p>{/each}
    {#if checked.objections?.length}
      <p><label><input type="checkbox" bind:checked={() => project.isAccepted, (isOn) => (project.accepted = isOn ? project.objections : [])} /> Apply anyway</label></p>
    {/if}
    {#each checked.warnings as warning (warning)}<p class="warn">{warning}</p>{/each}
    {#if project.name}<p class="soft">Paths such as <code>./data</code> begin in <code>{checked.folder}</code> on {checked.dockerInstance}.</p>{/if}
  {:else}
    <p class="soft">{isEmpty ? 'Paste or open a compose file. Compose checks it while you type.' : isRunning ? 'Compose is at work.' : 'Compose checks the files …'}</p>
  {/if}
  {#if missing}
    <button onclick={() => onadd(missing)}>Add {missing}</button>
  {:else if error}
    <button onclick={() => attempts++}>Check again</button>
  {/if}
</div>

<style>
  ul,
  p {
    padding: 0;
    margin: 0 0 0.5rem;
    list-style: none;
  }

  p.bad {
    white-space: pre-wrap;
  }
</style>
