import { OPTIONS } from './files';

const DOTS = '••••••••';

const wordsOf = (text: string) => text.split(/[\s"',[\]{}]+/).map((word) => word.replace(/^\.\//, ''));

/** Whether a compose file names a file under `secrets`. */
function isSecret(name: string, files: Record<string, string>): boolean {
  return Object.entries(files).some(([other, text]) => /\.ya?ml$/.test(other) && wordsOf(/^secrets:.*(?:[\r\n]+[ #].*)*/m.exec(text)?.[0] ?? '').includes(name));
}

/** Whether the values in a file are hidden until somebody asks: an env file, a secret, or the options with the variables of a shell. */
export function isConfidential(name: string, files: Record<string, string>): boolean {
  const base = name.slice(name.lastIndexOf('/') + 1);
  const lists = Object.entries(files).flatMap(([other, text]) => (other === OPTIONS || /\.ya?ml$/.test(other) ? (text.match(/(?:env_file|"envFiles")\s*:[^\n]*(?:\n\s*[-"#][^\n]*)*/g) ?? []) : []));
  return name === OPTIONS || /^\.env|\.env(\.|$)/.test(base) || lists.flatMap(wordsOf).includes(name) || isSecret(name, files);
}

/** Hides all but the names, and keeps the lines. Comments are hidden, too, because they often have an old password. */
export function concealed(name: string, text: string, ...versions: Record<string, string>[]): string {
  // a secret has no names, although one in Base64 looks like `NAME=`
  if (versions.some((files) => isSecret(name, files))) {
    return text.replace(/.+/g, DOTS);
  }
  if (name === OPTIONS) {
    return text.replace(/("(?:[^"\\]|\\.)*")(\s*:)?/g, (all, _, colon) => (colon ? all : `"${DOTS}"`));
  }
  return text.replace(/^([ \t]*(?:export +)?[\w.-]+[ \t]*[=:][ \t]*)("(?:[^"\\]|\\[^])*"?|'[^']*'?)?.*|^([ \t]*#)?.*\S.*/gm, (all, key?: string, _?: string, comment?: string) =>
    key ? key + all.slice(key.length).replace(/.+/g, DOTS) : comment ? `# ${DOTS}` : DOTS,
  );
}
