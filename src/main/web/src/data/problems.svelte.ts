import { node } from '../api/node.svelte';
import type { Problem } from '../api/types';
import type { Place } from '../compose/link';

/** The node answers from its memory. */
const INTERVAL = 2_000;

/** The problems that the node lists. */
export class ProblemList {
  all = $state.raw<Problem[]>([]);
  total = $state(0);

  /** The failure of a project's last deploy, until another one succeeds. */
  failedDeployOf(project: Place): Problem | undefined {
    return this.ofProject('deploy-failed', project);
  }

  ofProject(kind: string, { name, host, owner }: Place): Problem | undefined {
    return this.all.find((each) => each.kind === kind && each.project === name && each.dockerInstance === host && (node.me?.role === 'user' || each.owner === owner));
  }

  /** Keeps the list current, until the returned function is called. With an id, it has only that container. */
  watch(id?: string): () => void {
    const leaving = new AbortController();
    let timer: ReturnType<typeof setTimeout>;
    const load = async () => {
      if (!document.hidden && node.signIn === undefined && node.brokenSince === undefined) {
        const answer = await node
          .json<{ problems: Problem[]; total: number }>(`/cluster/problems${id ? `?id=${id}` : ''}`, { signal: leaving.signal })
          .catch(() => undefined);
        this.all = answer?.problems ?? this.all;
        this.total = answer?.total ?? this.total;
      }
      if (!leaving.signal.aborted) {
        timer = setTimeout(load, INTERVAL);
      }
    };
    timer = setTimeout(load);
    return () => {
      leaving.abort();
      clearTimeout(timer);
    };
  }
}

/** All problems. The list outlives a screen, so that its rows do not jump when somebody comes back. */
export const problems = new ProblemList();
