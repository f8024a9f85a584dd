import { age } from '../shared/format';

/** A token of a person, or the share of a project. */
export interface Token {
  id: string;
  name: string;
  role: string;
  groups: string[];
  defaultGroup?: string;
  project?: string;
  owner?: string;
  issued: string;
  expires: string;
  renewable?: boolean;
  revoked?: boolean;
  /** Only the answer that issues it has the secret. */
  token?: string;
}

export const ROLES: Record<string, { title: string; rights: string }> = {
  user: { title: 'User', rights: 'Sees and changes only their own containers, volumes and networks, and those of their groups.' },
  viewer: { title: 'Viewer', rights: 'Lists everything, without logs, commands and variables, and changes nothing.' },
  admin: { title: 'Administrator', rights: 'May do everything, which equals root access to all hosts.' },
};

/** For example `in 30 d`. An hour more keeps a new token from showing one day less than it was given. */
export function remaining({ expires }: Token, now: number): string {
  const end = Date.parse(expires);
  return end - now < 60_000 ? 'now' : `in ${age(now, end + (end - now > 86_400_000 ? 3_600_000 : 0))}`;
}

/** The people of each group, as their valid tokens say. */
export function membersOf(tokens: Token[]): Map<string, string[]> {
  const groups = [...new Set(tokens.flatMap((token) => token.groups))].sort();
  return new Map(groups.map((group) => [group, [...new Set(tokens.filter((token) => token.groups.includes(group)).map(({ name }) => name))]]));
}
