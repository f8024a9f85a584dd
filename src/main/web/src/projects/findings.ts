import type { Checked, Finding } from './types';

export function findingsOf(checked: Checked | undefined): Finding[] {
  const plain = (level: Finding['level'], texts: string[] = []) => texts.map((text) => ({ kind: '', level, text }));
  return checked?.findings ?? [...plain('objection', checked?.objections), ...plain('warning', checked?.warnings)];
}

/** A person accepts the texts that they have seen, so a further finding of the same kind needs another tick. */
export function allAccepted(findings: Finding[], accepted: string[]): boolean {
  return findings.every(({ level, text }) => level !== 'objection' || accepted.includes(text));
}

/** The field of a request that accepts the kinds whose findings are all among some texts. */
export function acceptance(findings: Finding[], accepted: string[]): { accept?: true | string[] } {
  const open = new Set(findings.filter(({ level, text }) => level !== 'warning' && !accepted.includes(text)).map(({ kind }) => kind));
  const kinds = [...new Set(findings.filter(({ level, kind }) => level !== 'warning' && !open.has(kind)).map(({ kind }) => kind))];
  return kinds.length === 0 ? {} : { accept: kinds.includes('') || kinds };
}
