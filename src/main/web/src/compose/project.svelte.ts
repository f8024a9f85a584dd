import { linesOf } from '../api/lines';
import { node } from '../api/node.svelte';
import { type Files, MAIN, withLine } from './files';

interface Opened {
  dockerInstance: string;
  folder: string;
  onHost: boolean;
  files: Files;
  versions: Files;
  warnings: string[];
  /** An older node does not keep them. */
  previous?: Files;
}

export interface Checked {
  dockerInstance: string;
  folder: string;
  services: { service: string; action: 'create' | 'recreate' | 'scale' | 'start' | 'restart' | 'run' | 'remove' | 'keep'; image: string; containers: number; reason?: string }[];
  warnings: string[];
  /** An older node has none. */
  objections?: string[];
}

interface Run {
  lines: string[];
  isOver: boolean;
  error?: string;
  /** Whether the page has lost the run, which may still succeed. */
  isCutOff?: boolean;
}

const differ = (one: Files, other: Files) => Object.keys({ ...one, ...other }).some((name) => (one[name] ?? '') !== (other[name] ?? ''));

const unlessEmpty = (files?: Files) => (files && Object.keys(files).length > 0 ? files : undefined);

/** A compose project in the editor. */
export class Project {
  name = $state('');
  host = $state('');
  files = $state<Files>({ [MAIN]: '' });
  recreate = $state(false);
  /** The objections of the last check, and those that the person has accepted. */
  objections = $state.raw<string[]>([]);
  accepted = $state.raw<string[]>([]);
  /** The files as the cluster has them. */
  saved = $state.raw<Files>({});
  /** The files to roll back to, until a run succeeds. */
  previous = $state.raw<Files>();
  opened = $state.raw<Opened>();
  run = $state<Run>();
  /** Whether a run is under way that the person began on this page. */
  isOwnRun = $state(false);

  private versions: Files = {};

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
    return this.objections.every((objection) => this.accepted.includes(objection));
  }

  get isRunning(): boolean {
    return this.run?.isOver === false;
  }

  /** Whether the files are those in a folder of the chosen host. */
  get isOnHost(): boolean {
    return this.opened?.onHost === true && this.opened.dockerInstance === this.host;
  }

  get draft(): object {
    return { files: { ...this.files }, versions: this.versions, onHost: this.isOnHost, recreate: this.recreate };
  }

  path(verb: string, more: Record<string, string> = {}): string {
    return `/cluster/projects/${encodeURIComponent(this.name || 'new-project')}/${verb}?${new URLSearchParams({ ...(this.host && { node: this.host }), ...more })}`;
  }

  async open(): Promise<void> {
    const opened = await node.json<Opened>(this.path('files'));
    this.host = opened.dockerInstance;
    this.saved = opened.files;
    this.previous = unlessEmpty(opened.previous);
    this.files = Object.keys(opened.files).length > 0 ? { ...opened.files } : { [MAIN]: '' };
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

  /** Starts a run, and calls back when the host has accepted it. */
  async start(verb: 'up' | 'down', onaccepted?: () => void): Promise<void> {
    const files = { ...this.files };
    // an older node has no objections, and refuses the field
    const draft = { ...this.draft, ...(this.objections.length > 0 && this.isAccepted && { accept: true }) };
    this.run = { lines: [], isOver: false };
    this.isOwnRun = true;
    try {
      const response = await node.ask(this.path(verb), { method: 'POST', body: verb === 'up' ? draft : undefined });
      if (verb === 'up') {
        this.previous ??= unlessEmpty(this.saved);
        this.saved = files;
        this.recreate = false;
        this.objections = this.accepted = [];
      }
      onaccepted?.();
      await this.follow(response, true);
    } catch (failure) {
      this.end((failure as Error).message);
    }
    this.isOwnRun = false;
    if (this.run.error && this.previous) {
      // the node also knows which files the folder on the host did not have
      const opened = await node.json<Opened>(this.path('files')).catch(() => undefined);
      this.previous &&= unlessEmpty(opened?.previous) ?? this.previous;
    }
  }

  /** Shows the last run, which may still go on: after a reload, or through another node. */
  async resume(): Promise<void> {
    if (!this.isRunning) {
      try {
        await this.follow(await node.ask(this.path('progress'), { patience: 3_600_000 }), false);
      } catch {
        // most projects have no recent run, and the check reports a host that is away
      }
    }
  }

  private async follow(response: Response, isOwn: boolean): Promise<void> {
    this.run = { lines: [], isOver: false };
    const { run } = this;
    try {
      for await (const text of linesOf(response)) {
        const { line, versions, done, error } = JSON.parse(text || '{}') as { line?: string; versions?: Files; done?: true; error?: string };
        if (line) {
          run.lines = withLine(run.lines, line);
        } else if (versions && isOwn) {
          this.versions = versions;
        } else if (done) {
          return this.end(error);
        }
      }
    } catch {
      // the same as an early end
    }
    this.end(`The connection to ${this.host} broke. Compose goes on unless the node of this host has stopped: then apply the files again.`, true);
  }

  private end(error: string | undefined, isCutOff = false): void {
    this.run = { lines: this.run?.lines ?? [], isOver: true, error, isCutOff };
    if (!error) {
      this.previous = undefined;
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
