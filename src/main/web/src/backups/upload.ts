import { node } from '../api/node.svelte';

/** Posts a file, and returns the JSON of the answer. `fetch` tells nothing about the progress of an upload. */
export function upload<T>(path: string, file: Blob, onprogress: (bytes: number) => void, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const request = new XMLHttpRequest();
    request.open('POST', path);
    request.responseType = 'json';
    Object.entries({ ...node.headers, 'Content-Type': 'application/x-tar' }).forEach(([name, value]) => request.setRequestHeader(name, value));
    request.upload.onprogress = ({ loaded }) => {
      node.active();
      onprogress(loaded);
    };
    request.onloadend = () => {
      const answer = request.response as (T & { error?: string; message?: string }) | null;
      if (request.status === 200 && answer) {
        resolve(answer);
      } else {
        reject(new Error(answer?.error ?? answer?.message ?? `${node.name} has sent no result. Look at Projects and Volumes before you repeat the restore. “dockermod backups restore” can name the cause.`));
      }
    };
    signal.addEventListener('abort', () => request.abort());
    request.send(file);
  });
}
