import { linesOf } from '../api/lines';
import { node } from '../api/node.svelte';
import { moves } from '../moves/moves.svelte';
import type { Move } from '../moves/types';

/** A line of the answer to POST /cluster/nodes/{name}/drain?move=true. */
type Line = Move | { detached: true } | { state: 'refused'; name: string; error: string } | { state?: undefined; moved: number; failed: number; error?: string };

/** Moves the projects of a draining node to other hosts, one after the other. The node goes on without this page. */
export class Evacuation {
  moved = $state(0);
  now = $state('');
  failures = $state.raw<{ name: string; error: string }[]>([]);
  isOver = $state(false);
  /** Whether the node has moved everything that it wanted to move. */
  isComplete = $state(false);
  /** Whether the node has reported the end. Otherwise, the drain may go on unseen. */
  hasEnded = $state(false);
  error = $state('');

  private readonly leaving = new AbortController();
  private readonly ended = new Set<string>();

  constructor(name: string) {
    this.run(name)
      .catch((failure: Error) => (this.error = this.leaving.signal.aborted ? '' : failure.message))
      .finally(() => (this.isOver = true));
  }

  /** Stops watching. Only an undrain stops the moves. */
  stopHere(): void {
    this.leaving.abort();
    this.isOver = true;
  }

  private async run(name: string): Promise<void> {
    const response = await node.ask(`/cluster/nodes/${encodeURIComponent(name)}/drain?move=true&detach=true`, { method: 'POST', signal: this.leaving.signal });
    for await (const line of linesOf(response)) {
      if (line) {
        this.take(JSON.parse(line) as Line);
      }
    }
  }

  private take(line: Line): void {
    if ('detached' in line) {
      return;
    }
    if (line.state === undefined) {
      this.hasEnded = true;
      this.error = line.error ?? '';
      this.isComplete = line.failed === 0 && !line.error;
    } else if (line.state === 'refused') {
      this.fail(line);
    } else if (!this.ended.has(line.id)) {
      moves.add(line);
      this.now = line.state === 'running' ? line.name : '';
      if (line.state !== 'running') {
        this.ended.add(line.id);
        if (line.state === 'moved') {
          this.moved++;
        } else {
          this.fail(line);
        }
      }
    }
  }

  private fail({ name, error = '' }: { name: string; error?: string }): void {
    this.failures = [...this.failures, { name, error }];
  }
}
