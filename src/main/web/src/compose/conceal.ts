import { OPTIONS } from './files';

const DOTS = '••••••••';

/** Whether the values in a file are hidden until somebody asks: an env file, or the options with the variables of a shell. */
export function isConfidential(name: string, files: Record<string, string>): boolean {
  const base = name.slice(name.lastIndexOf('/') + 1);
  const lists = Object.entries(files).flatMap(([other, text]) => (other === OPTIONS || /\.ya?ml$/.test(other) ? (text.match(/(?:env_file|"envFiles")\s*:[^\n]*(?:\n\s*[-"#][^\n]*)*/g) ?? []) : []));
  return name === OPTIONS || /^\.env|\.env(\.|$)/.test(base) || lists.some((list) => list.split(/[\s"',[\]{}]+/).some((word) => word.replace(/^\.\//, '') === name));
}

/** Hides all but the names, and keeps the lines. Comments are hidden, too, because they often have an old password. */
export function concealed(name: string, text: string): string {
  if (name === OPTIONS) {
    return text.replace(/("(?:[^"\\]|\\.)*")(\s*:)?/g, (all, _, colon) => (colon ? all : `"${DOTS}"`));
  }
  return text.replace(/^([ \t]*(?:export +)?[\w.-]+[ \t]*[=:][ \t]*)("(?:[^"\\]|\\[^])*"?|'[^']*'?)?.*|^([ \t]*#)?.*\S.*/gm, (all, key?: string, _?: string, comment?: string) =>
    key ? key + all.slice(key.length).replace(/.+/g, DOTS) : comment ? `# ${DOTS}` : DOTS,
  );
}
