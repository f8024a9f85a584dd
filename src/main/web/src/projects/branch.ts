/** A branch that a project follows. */
export interface Branch {
  project: string;
  owner: string;
  url: string;
  branch: string;
  paused: boolean;
  summary: string;
  checked?: string;
  commit?: string;
  state?: string;
  /** For each kind, one objection a line. A node of an earlier version names none. */
  objections?: Record<string, string>;
}

/** The objections that a person can accept now. A paused branch deploys nothing. */
export function objectionsOf({ paused, objections = {} }: Branch): { kind: string; level: 'objection'; text: string }[] {
  return Object.entries(paused ? {} : objections).flatMap(([kind, lines]) => lines.split('\n').map((text) => ({ kind, level: 'objection' as const, text })));
}

/** It names the commit that the person has seen, so a newer one gets no acceptance. */
export function pathToAccept({ project, owner, commit = '', objections = {} }: Branch): string {
  return `/cluster/git/${encodeURIComponent(project)}/check?${new URLSearchParams({ owner: owner || '-', accept: Object.keys(objections).join(), commit })}`;
}
