/** A line of the progress of a pull. Its id names a layer, or a node that also pulls. */
export interface PullLine {
  id?: string;
  status?: string;
  error?: string;
  progressDetail?: { current?: number; total?: number };
}

/** Without a tag, a daemon would pull all tags of the image. */
export function pullQuery(image: string, on: string): URLSearchParams {
  const [, fromImage = image, tag = 'latest'] = /^(.+)@(.+)$/.exec(image) ?? /^(.+):([^:/]+)$/.exec(image) ?? [];
  return new URLSearchParams({ fromImage, tag, ...(on && { node: on }) });
}

/** The value of the header X-Registry-Auth: JSON in base64url. */
export function authOf(username: string, password: string): string {
  const bytes = new TextEncoder().encode(JSON.stringify({ username, password }));
  return btoa(String.fromCharCode(...bytes)).replaceAll('+', '-').replaceAll('/', '_');
}
