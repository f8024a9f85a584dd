import { node } from '../api/node.svelte';
import type { Container } from '../api/types';
import { nodes } from '../data/nodes.svelte';
import type { Move, Order, Subject } from './types';

const INTERVAL = 1_000;

/** A journal can outlast its move, for example while its node starts again. */
const IDLE_INTERVAL = 10_000;

/** The node of a move keeps a container with such a name until the end. */
const JOURNAL = /^dockermod-move-\w+\.[a-z]+$/;

const isRunning = ({ state }: Move) => state === 'running';

/** The moves of projects, containers and volumes between hosts. The page asks for them only while one runs. */
class Moves {
  /** The moves that run, and those whose end nobody has closed yet. */
  all = $state.raw<Move[]>([]);
  /** The dialog asks whether to move this. */
  question = $state.raw<Subject>();
  /** The id of the move that the dialog shows. */
  opened = $state<string>();

  private journals: Container[] = [];
  private timer: ReturnType<typeof setTimeout> | undefined;
  private isReading = false;
  private readonly listeners = new Set<(move: Move) => void>();

  ask(kind: Subject['kind'], name: string, hosts: string[]): void {
    this.opened = undefined;
    this.question = { kind, name, hosts: [...new Set(hosts)].sort() };
  }

  /** Calls a listener when a move has ended, and when its old volumes are deleted. */
  onChange(listener: (move: Move) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** Finds the moves that began elsewhere by their journals. */
  lookFor(containers: Iterable<Container>): void {
    const known = new Set(this.journals.map(({ name }) => name));
    this.journals = [...containers].filter(({ name }) => JOURNAL.test(name));
    if (this.journals.some(({ name }) => !known.has(name))) {
      void this.read();
    }
  }

  /** Asks all nodes once, for a page that does not hold all containers. */
  async lookEverywhere(): Promise<void> {
    const answer = await node.json<{ moves: Move[] }>('/cluster/moves').catch(() => undefined);
    answer?.moves.filter(isRunning).forEach((move) => this.add(move));
  }

  async start(order: Order): Promise<void> {
    const { question } = this;
    const move = await node.json<Move>('/cluster/moves', { method: 'POST', body: order });
    this.add(move);
    if (this.question === question) {
      this.question = undefined;
      this.opened = move.id;
    }
  }

  async cancel({ id }: Move): Promise<void> {
    this.add(await node.json<Move>(`/cluster/moves/${encodeURIComponent(id)}`, { method: 'DELETE' }));
  }

  /** Deletes the volumes that the moves of this name have left. Throws if some may remain. */
  async clean(move: Move): Promise<void> {
    const path = `/cluster/moves/clean?${new URLSearchParams({ name: move.name })}`;
    const { complete, errors } = await node.json<{ complete: boolean; errors: string[] }>(path, { method: 'POST' });
    this.listeners.forEach((listener) => listener(move));
    if (!complete || errors.length > 0) {
      throw new Error(`Some old volumes may remain. ${errors.join(' ')}`);
    }
    this.all = this.all.map((each) => (each.name === move.name ? { ...each, oldVolumes: [] } : each));
  }

  /** Shows a move, and follows it to its end. */
  add(move: Move): void {
    this.put(move);
    this.readLater();
  }

  /** Stops showing one move, or all, unless it runs. */
  forget(id?: string): void {
    this.all = this.all.filter((move) => isRunning(move) || (id !== undefined && move.id !== id));
  }

  private put(move: Move): void {
    const before = this.all.find(({ id }) => id === move.id);
    // answers can overtake each other
    if (before?.state === 'moved' || before?.state === 'undone') {
      return;
    }
    this.all = before ? this.all.map((each) => (each === before ? move : each)) : [move, ...this.all];
    if (!isRunning(move)) {
      this.listeners.forEach((listener) => listener(move));
    }
  }

  private sources(): string[] {
    return [...new Set([...this.journals.map(({ dockerInstance }) => dockerInstance), ...this.all.filter(isRunning).map(({ from }) => from)])];
  }

  private readLater(): void {
    clearTimeout(this.timer);
    if (this.sources().length > 0) {
      this.timer = setTimeout(() => this.read(), this.all.some(isRunning) ? INTERVAL : IDLE_INTERVAL);
    }
  }

  private async read(): Promise<void> {
    if (!this.isReading) {
      this.isReading = true;
      const isCutOff = node.brokenSince !== undefined || node.signIn !== undefined;
      await Promise.all(isCutOff ? [] : this.sources().map((source) => this.readFrom(source)));
      this.isReading = false;
      this.readLater();
    }
  }

  private async readFrom(source: string): Promise<void> {
    const expected = new Set(this.all.map(({ id }) => id));
    const path = `/cluster/moves?${new URLSearchParams({ node: source })}`;
    const answer = nodes.isUp(source) ? await node.json<{ moves: Move[]; complete: boolean }>(path).catch(() => undefined) : undefined;
    for (const move of answer?.moves ?? []) {
      expected.delete(move.id);
      if (isRunning(move) || this.all.some(({ id }) => id === move.id)) {
        this.put(move);
      }
    }
    const isOver = answer?.complete && !this.journals.some(({ dockerInstance }) => dockerInstance === source);
    for (const move of this.all.filter((each) => isRunning(each) && each.from === source && expected.has(each.id))) {
      this.put(isOver ? { ...move, state: 'unknown' } : { ...move, waiting: `${source} does not report on this move. It ends the move when it is back.` });
    }
  }
}

export const moves = new Moves();
