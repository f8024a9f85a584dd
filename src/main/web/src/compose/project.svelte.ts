import { node } from '../api/node.svelte';
import { acceptance, allAccepted } from '../projects/findings';
import { type Run, statesOf } from '../projects/run';
import type { Finding } from '../projects/types';
import { type Files, MAIN, OPTIONS, snapshotsIn } from './files';

interface Opened {
  dockerInstance: string;
  folder: string;
  onHost: boolean;
  files: Files;
  versions: Files;
  warnings: string[];
  /** The files to roll back to, until a run has succeeded. */
  previous?: Files;
}

/** A run that is over arrives within this time, and is never shown as under way. */
const REPLAY = 300;

const differ = (one: Files, other: Files) => Object.keys({ ...one, ...other }).some((name) => (one[name] ?? '') !== (other[name] ?? ''));

const unlessEmpty = (files?: Files) => (files && Object.keys(files).length > 0 ? files : undefined);

/** A compose project in the editor. */
export class Project {
  name = $state('');
  host = $state('');
  files = $state<Files>({ [MAIN]: '' });
  recreate = $state(false);
  /** Whether the deploy pulls the newest image of each tag, and not only the missing ones. */
  pulls = $state(false);
  /** The findings of the last check, and the texts of those that the person has accepted. */
  findings = $state.raw<Finding[]>([]);
  accepted = $state.raw<string[]>([]);
  /** The files as the cluster has them. */
  saved = $state.raw<Files>({});
  /** The files to roll back to, until a run succeeds. */
  previous = $state.raw<Files>();
  opened = $state.raw<Opened>();
  run = $state.raw<Run>();
  /** Whether a run is under way that the person began on this page. */
  isOwnRun = $state(false);

  private versions: Files = {};
  private isResuming = false;

  get isChanged(): boolean {
    return differ(this.files, this.saved);
  }

  get canGoBack(): boolean {
    return !this.isRunning && this.previous !== undefined && differ(this.filesBefore, this.saved);
  }

  /** A folder on the host keeps the files that were added since. */
  get filesBefore(): Files {
    return { ...(this.isOnHost && this.saved), ...this.previous };
  }

  get isAccepted(): boolean {
    return allAccepted(this.findings, this.accepted);
  }

  get isRunning(): boolean {
    return this.isOwnRun || this.run?.isOver === false;
  }

  /** Whether the files are those in a folder of the chosen host. */
  get isOnHost(): boolean {
    return this.opened?.onHost === true && this.opened.dockerInstance === this.host;
  }

  /** Only a deploy with options tells the node which files of a folder on the host are the compose files. */
  get canPull(): boolean {
    return !this.isOnHost || /"composeFiles"\s*:\s*\[\s*"/.test(this.files[OPTIONS] ?? '');
  }

  /** The request for a deploy, and the verb of its preview. Both verbs roll out in the same way. */
  get order(): { verb: string; preview: string; body: object } {
    const { [OPTIONS]: options = '{}', ...files } = this.files;
    // only a deploy writes an uploaded file into a folder of the host
    const hasUploads = this.isOnHost && differ(snapshotsIn(this.files), snapshotsIn(this.saved));
    if ((this.pulls && this.canPull) || hasUploads) {
      try {
        return { verb: 'deploy', preview: 'deploy/preview', body: { files, options: JSON.parse(options) as unknown, pull: this.pulls ? 'always' : 'missing', recreate: this.recreate } };
      } catch {
        // the check of the other verb names the malformed file
      }
    }
    return { verb: 'up', preview: 'check', body: { files: { ...this.files }, versions: this.versions, onHost: this.isOnHost, recreate: this.recreate } };
  }

  path(verb: string, more: Record<string, string> = {}): string {
    return `/cluster/projects/${encodeURIComponent(this.name || 'new-project')}/${verb}?${new URLSearchParams({ ...(this.host && { node: this.host }), ...more })}`;
  }

  /** Reads the files, and drops the changes in the editor. */
  async open(): Promise<void> {
    this.take(await this.read());
  }

  private read(): Promise<Opened> {
    return node.json<Opened>(this.path('files'));
  }

  private take(opened: Opened, keepsChanges = false): void {
    this.host = opened.dockerInstance;
    this.saved = opened.files;
    this.previous = unlessEmpty(opened.previous);
    if (!keepsChanges) {
      this.files = { ...(unlessEmpty(opened.files) ?? { [MAIN]: '' }) };
    }
    this.versions = opened.versions;
    this.opened = opened;
  }

  /** Adds a file: the one in the folder on the host, or else an empty one. */
  async add(name: string): Promise<void> {
    if (this.isOnHost && !(name in this.files)) {
      const { files, versions } = await node.json<Opened>(this.path('files', { file: name }));
      if (files[name] !== undefined) {
        this.saved = { ...this.saved, [name]: files[name] };
        this.versions[name] = versions[name] ?? '';
      }
    }
    this.files[name] ??= this.saved[name] ?? '';
  }

  /**
   * Sends a file that is no text, which the next deploy mounts.
   * @param root the mounted path
   * @param entry the path of the file below it, or empty if the file itself is mounted
   */
  async upload(file: Blob, root: string, entry = ''): Promise<void> {
    if (!this.canPull) {
      throw new Error(`The project has its files in a folder of ${this.host}: copy the file there.`);
    }
    const base = snapshotsIn(this.files)[root];
    const { id } = await node.json<{ id: string }>(this.path('snapshots', base ? { base, file: entry } : {}), { method: 'POST', body: file });
    const options = JSON.parse(this.files[OPTIONS] || '{}') as object;
    this.files[OPTIONS] = `${JSON.stringify({ ...options, snapshots: { ...snapshotsIn(this.files), [root]: id } }, undefined, 2)}\n`;
    // a text would take the place of the upload
    delete this.files[(root + entry).replace(/^\.\//, '')];
  }

  /** Deploys the files of the editor, and calls back when the host has accepted them. Throws its refusal. */
  async deploy(onaccepted?: () => void): Promise<void> {
    const [{ verb, body }, files] = [this.order, { ...this.files }];
    const accept = acceptance(this.findings, this.accepted);
    if (verb === 'deploy' && differ((await this.read()).files, this.saved)) {
      throw new Error('Somebody has changed the files since you opened them: copy your changes, and open the project again.');
    }
    await this.start('deploy', this.path(verb), { ...body, ...accept }, () => {
      this.saved = files;
      this.recreate = this.pulls = false;
      [this.findings, this.accepted] = [[], []];
      onaccepted?.();
    });
    // after a failure the node may have the former files again, and the editor keeps the rejected ones
    await this.read().then((opened) => this.take(opened, this.isChanged || this.run?.error !== undefined), () => undefined);
  }

  /** Returns to the files and the images of an earlier deploy. */
  async rollBack(to: number, accept: ReturnType<typeof acceptance>, onaccepted: () => void): Promise<void> {
    await this.start('rollback', this.path('rollback', { to: String(to) }), accept, onaccepted);
    await this.refresh();
  }

  async remove(onaccepted: () => void, purge?: { volumes: string; digest: string }): Promise<void> {
    await this.start('removal', this.path(purge ? 'purge' : 'down', purge), undefined, onaccepted);
  }

  /** Shows the last run, which may still go on: after a reload, through another node, or one of somebody else. */
  async resume(): Promise<void> {
    if (this.isRunning || this.isResuming) {
      return;
    }
    this.isResuming = true;
    let [latest, isLive]: [Run | undefined, boolean] = [undefined, false];
    let timer: ReturnType<typeof setTimeout> | undefined;
    try {
      const response = await node.ask(this.path('progress'), { patience: 3_600_000 });
      timer = setTimeout(() => !this.isOwnRun && ([this.run, isLive] = [latest ?? this.run, true]), REPLAY);
      for await (latest of statesOf(response, { lines: [], isOver: false }, this.host)) {
        const isKnown = latest.isOver && this.run?.isOver && JSON.stringify([latest.lines, latest.error]) === JSON.stringify([this.run.lines, this.run.error]);
        if (!this.isOwnRun && !isKnown && (isLive || latest.isOver)) {
          this.run = latest;
        }
      }
      if (this.run === latest && (this.opened || latest?.error)) {
        await this.refresh();
      }
    } catch {
      // most projects have no recent run
    }
    clearTimeout(timer);
    this.isResuming = false;
  }

  /** Changes in the editor stay with the versions that they began from, so that a deploy of them is refused. */
  private async refresh(): Promise<void> {
    const opened = await this.read().catch(() => undefined);
    if (opened && !this.isChanged) {
      this.take(opened);
    }
  }

  private async start(kind: Run['kind'], path: string, body: object | undefined, onaccepted: () => void): Promise<void> {
    this.isOwnRun = true;
    try {
      const response = await node.ask(path, { method: 'POST', body });
      this.run = { kind, lines: [], isOver: false };
      onaccepted();
      for await (const run of statesOf(response, this.run, this.host)) {
        this.run = run;
        this.versions = kind === 'deploy' ? (run.versions ?? this.versions) : this.versions;
      }
    } finally {
      this.isOwnRun = false;
    }
  }
}

/** Changes wait here while a person looks at other screens. They hold secrets, so no storage of the browser gets them. */
const edited = new Map<string, Project>();

addEventListener('beforeunload', (event) => [...edited.values()].some(({ isChanged }) => isChanged) && event.preventDefault());

/** Returns the project of an address, with the changes that wait for it. */
export function projectAt(name: string, host: string): Project {
  const waiting = edited.get(`${name}/${host}`);
  if (waiting?.isChanged || waiting?.isRunning || waiting?.canGoBack) {
    return waiting;
  }
  const project = Object.assign(new Project(), { name, host: host || (name ? '' : node.name) });
  edited.set(`${name}/${host}`, project);
  return project;
}

/** A project that has started belongs to the address with its name and host. */
export function settle(project: Project): void {
  edited.forEach((each, key) => each === project && edited.delete(key));
  edited.set(`${project.name}/${project.host}`, project);
}
