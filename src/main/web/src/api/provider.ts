import { route } from '../shared/route.svelte';
import { meta, node } from './node.svelte';

/** The provider sends the browser back to this path. */
const BACK = '/ui/signed-in';

const BEGUN = 'dockermod.sign-in';

/** The node waits some seconds for the provider. */
const PATIENCE = 30_000;

interface Begun {
  state: string;
  /** The screen that the person wanted. */
  path: string;
}

/** The name of the company's provider, or empty if the node has none. */
export const provider = meta('provider');

/** Leaves this page for that of the provider. */
export async function goToProvider(): Promise<void> {
  const { address, state } = await node.json<{ address: string; state: string }>('/ui/sign-in', { method: 'POST', patience: PATIENCE });
  sessionStorage.setItem(BEGUN, JSON.stringify({ state, path: location.pathname + location.search } satisfies Begun));
  location.assign(address);
}

/**
 * Finishes a sign-in if the provider has sent the browser back, and returns the reason of a failure. Other ports of this
 * host can set cookies, but cannot write to this storage. So nobody can sign a visitor in under another name.
 */
export async function comeBackFromProvider(): Promise<string> {
  if (location.pathname !== BACK) {
    return '';
  }
  const query = new URLSearchParams(location.search);
  const begun = takeBegun();
  // the code must not stay in the history
  route.replace(begun?.path ?? '/ui/');
  if (!begun || begun.state !== query.get('state')) {
    return 'This sign-in did not begin in this tab: sign in again.';
  }
  const code = query.get('code');
  if (code === null) {
    return `The provider refused the sign-in (${query.get('error_description') ?? query.get('error') ?? 'no reason'}): sign in again, or ask an administrator.`;
  }
  try {
    await node.beginSession(BACK, { code, state: begun.state });
    return '';
  } catch (failure) {
    return (failure as Error).message;
  }
}

function takeBegun(): Begun | undefined {
  try {
    const text = sessionStorage.getItem(BEGUN);
    sessionStorage.removeItem(BEGUN);
    return text === null ? undefined : (JSON.parse(text) as Begun);
  } catch {
    // a browser can forbid the storage
    return undefined;
  }
}
