import { node } from './node.svelte';
import type { ClusterNode } from './types';

const PATIENCE = 3_000;

const TICKET_INTERVAL = 60_000;

let others: string[] = [];
let ticket = '';

/** Remembers where the other nodes serve this page. */
export function rememberNodes(nodes: ClusterNode[]): void {
  others = nodes
    .filter((other) => other.state !== 'lost' && other.page && new URL(other.page).origin !== location.origin)
    .map((other) => other.page!);
}

/** Keeps a ticket that opens the same session at another node. It is valid for a few minutes, and once. */
export function keepTicket(): void {
  const renew = async () => {
    if (node.me?.signedIn && node.brokenSince === undefined && !node.signIn) {
      const answer = await node.json<{ ticket: string }>('/ui/ticket', { method: 'POST' }).catch(() => undefined);
      ticket = answer?.ticket ?? ticket;
    }
  };
  renew();
  setInterval(renew, TICKET_INTERVAL);
}

/** Goes on at the first other node that answers, with everything that the URL holds. */
export async function moveToAnotherNode(): Promise<void> {
  const next = await Promise.any(others.map(answers)).catch(() => undefined);
  if (!next) {
    return;
  }
  // when a computer wakes up, its network comes back later than the page; then this node answers now, too
  await node.ask('/cluster/me', { patience: PATIENCE }).catch(() => undefined);
  if (node.brokenSince === undefined) {
    return;
  }
  const path = location.pathname + location.search;
  if (!ticket) {
    location.assign(next + path);
    return;
  }
  const form = document.createElement('form');
  form.method = 'post';
  form.action = `${next}/ui/enter`;
  for (const [name, value] of Object.entries({ ticket, path })) {
    const field = document.createElement('input');
    field.type = 'hidden';
    field.name = name;
    field.value = value;
    form.append(field);
  }
  document.body.append(form);
  form.submit();
}

async function answers(address: string): Promise<string> {
  const response = await fetch(`${address}/actuator/health`, {
    credentials: 'omit',
    signal: AbortSignal.timeout(PATIENCE),
  });
  if (!response.ok) {
    throw new Error(`${address} is not healthy`);
  }
  return address;
}
