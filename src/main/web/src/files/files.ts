import { node } from '../api/node.svelte';
import { saveFile } from '../shared/save';
import { isExact, textOf } from './text';

/** The container or the volume that has the files. */
export type Source = { container: string } | { volume: string; node: string };

export interface Entry {
  name: string;
  type: 'file' | 'folder' | 'link' | 'other';
  size?: number;
  modified?: number;
  mode?: string;
  owner?: string;
  target?: string;
}

/** A folder with its entries, or a file with its text. */
export interface Opened {
  path: string;
  type: Entry['type'];
  size?: number;
  complete?: boolean;
  entries?: Entry[];
  text?: string | undefined;
  /** Whether saving the text would give the same bytes. */
  isEditable?: boolean;
}

/** Ends a transfer whose host is gone. */
export class HostLost extends Error {}

export const LONGEST_TEXT = 256 * 1024;

export const LARGEST_UPLOAD = 100 * 1024 ** 2;

/** A link cannot carry the page key, so the browser holds a download until it is whole. */
const LARGEST_DOWNLOAD = 1024 ** 3;

const TRANSFER_TIME = 60 * 60_000;

const content = (source: Source, path: string) => `/cluster/files/content?${new URLSearchParams({ ...source, path })}`;

export const inside = (folder: string, name: string) => `${folder.replace(/\/$/, '')}/${name}`;

export async function open(source: Source, path: string, signal?: AbortSignal): Promise<Opened> {
  const opened = await node.json<Opened>(`/cluster/files?${new URLSearchParams({ ...source, path })}`, { signal });
  if (opened.type !== 'file') {
    return opened;
  }
  const beginning = await read(await node.ask(content(source, path), { signal }), LONGEST_TEXT);
  const [bytes, isCut] = [new Uint8Array(await beginning.slice(0, LONGEST_TEXT).arrayBuffer()), beginning.size > LONGEST_TEXT];
  const text = textOf(bytes, isCut);
  return { ...opened, text, isEditable: !isCut && text !== undefined && isExact(text, bytes) };
}

/** Saves a file, or a folder as a tar archive. */
export async function download(source: Source, path: string, { name, size = 0 }: Pick<Entry, 'name' | 'size'>, signal: AbortSignal, onprogress: (bytes: number) => void): Promise<void> {
  const check = (bytes: number) => {
    if (bytes > LARGEST_DOWNLOAD) {
      throw new Error(`The web UI downloads at most 1 GiB. Use “docker cp”, or curl with ${location.origin}${content(source, path)}`);
    }
  };
  check(size);
  const response = await node.ask(content(source, path), { signal, patience: TRANSFER_TIME });
  const whole = await read(response, LARGEST_DOWNLOAD, onprogress);
  check(whole.size);
  saveFile(response.headers.get('Content-Type') === 'application/x-tar' ? `${name}.tar` : name, whole);
}

export async function write(source: Source, path: string, body: Blob, mayReplace: boolean, signal?: AbortSignal): Promise<void> {
  await node.ask(`${content(source, path)}&replace=${mayReplace}`, { method: 'PUT', body, signal, patience: TRANSFER_TIME });
}

/** Reads a body until it ends or exceeds a limit. With this type, no browser shows the result as a page. */
async function read(response: Response, limit: number, onprogress?: (bytes: number) => void): Promise<Blob> {
  let size = 0;
  const counter = new TransformStream<Uint8Array, Uint8Array>({
    transform(piece, next) {
      next.enqueue(piece);
      size += piece.length;
      onprogress?.(size);
      if (size > limit) {
        next.terminate();
      }
    },
  });
  try {
    return await new Response(response.body!.pipeThrough(counter), { headers: { 'Content-Type': 'application/octet-stream' } }).blob();
  } catch (failure) {
    throw new Error('The transfer broke off, or the browser has no room for it. Try it again.', { cause: failure });
  }
}
