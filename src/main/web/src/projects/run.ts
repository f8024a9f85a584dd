import { linesOf } from '../api/lines';
import { type Files, withLine } from '../compose/files';
import { readable } from '../shared/format';
import type { Deployed, Step } from './types';

/** A deploy, a rollback or a removal, as far as the page has heard of it. */
export interface Run {
  /** The page knows it only of a run that it has started. */
  kind?: 'deploy' | 'rollback' | 'removal';
  lines: string[];
  plan?: Step[];
  versions?: Files;
  isRollingBack?: boolean;
  isOver: boolean;
  error?: string;
  /** Whether the page has lost the run, which may still succeed. */
  isCutOff?: boolean;
}

const ROLLED_BACK = 'The deploy is rolled back: all services are as they were.';

/** Yields each state of a run. The last one is over. */
export async function* statesOf(response: Response, run: Run, host: string): AsyncGenerator<Run> {
  try {
    for await (const text of linesOf(response)) {
      const { line, done, ...more } = JSON.parse(text || '{}') as Partial<Run> & { line?: string; done?: true };
      run = { ...run, ...more, isOver: done === true, ...(line === 'Rolling back' ? { isRollingBack: true } : line && { lines: withLine(run.lines, line) }) };
      yield run;
      if (done) {
        return;
      }
    }
  } catch {
    // the same as an early end
  }
  yield { ...run, isOver: true, isCutOff: true, error: `The connection to ${host} broke. The run goes on unless the node of this host has stopped: then deploy again.` };
}

/** Splits an error into its reason, the end of the container's log, and whether all is as it was. */
export function failureOf({ error = '' }: { error?: string }): { reason: string; log: string; isRolledBack: boolean } {
  const [reason = '', ...log] = error.replace(ROLLED_BACK, '').trimEnd().split('\n');
  const isRolledBack = error.endsWith(ROLLED_BACK);
  // after a rollback, no container has its temporary name any more
  return { reason: readable(isRolledBack ? reason.replace(/\b[0-9a-f]{12}_(?=\w)/g, '') : reason), log: log.join('\n'), isRolledBack };
}

/** The last news of each container of a service. */
export function newsOf({ lines }: Run, project: string, service: string, named: string[]): { name: string; event: string }[] {
  const prefix = `${project}-${service}-`;
  return lines
    .map((line) => /^Container (\S+) +(.*)/.exec(line) ?? [])
    .map(([, name = '', event = '']) => ({ name, event: event.trim() }))
    .filter(({ name }) => named.includes(name) || (name.startsWith(prefix) && /^\d+$/.test(name.slice(prefix.length))))
    .sort((one, other) => one.name.localeCompare(other.name, 'en', { numeric: true }));
}

/** The services whose images differ between two deploys. */
export function changesOf({ images }: Deployed, before?: Deployed): { service: string; from?: string; to?: string }[] {
  const [now, then] = [new Map(Object.entries(images)), new Map(Object.entries(before?.images ?? {}))];
  return [...new Set([...now.keys(), ...then.keys()])].map((service) => ({ service, from: then.get(service), to: now.get(service) })).filter(({ from, to }) => from !== to);
}
