import { node } from './node.svelte';

/** The answer to a GET, which follows its path and what that reads. Create it while a component starts. */
export class Answer<T> {
  value = $state.raw<T>();
  error = $state('');
  /** Names the nodes that did not answer. */
  missing = $state('');

  private attempts = $state(0);

  /** Reads nothing while the path is empty. With an interval, it reads again while the page is in sight. */
  constructor(path: () => string, interval?: number) {
    $effect(() => {
      void [node.returns, this.attempts];
      const wanted = path();
      const leaving = new AbortController();
      const read = () => wanted && void this.read(wanted, leaving.signal);
      const first = setTimeout(read);
      const timer = interval && setInterval(() => !document.hidden && read(), interval);
      return () => {
        clearTimeout(first);
        clearInterval(timer);
        leaving.abort();
      };
    });
  }

  reload(): void {
    this.attempts++;
  }

  private async read(path: string, signal: AbortSignal): Promise<void> {
    try {
      const response = await node.ask(path, { signal });
      [this.value, this.error, this.missing] = [(await response.json()) as T, '', response.headers.get('X-DockerMod-Incomplete') ?? ''];
    } catch (failure) {
      this.error = signal.aborted ? this.error : (failure as Error).message;
    }
  }
}
