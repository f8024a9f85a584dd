import { writeCommand } from '../create/syntax';
import type { Order, Subject } from './types';

/** Without `to`, the cluster chooses the host. `leave` has one path on each line. */
export function orderFor({ kind, name }: Subject, from: string, to: string, leave: string): Order {
  const paths = leave.split('\n').map((line) => line.trim()).filter(Boolean);
  return { [kind]: name, from, ...(to && { to }), ...(paths.length > 0 && { leave: paths }) };
}

export function commandFor({ project, container, volume, from, to, leave = [] }: Order): string {
  const subject = volume ? ['--volume', volume] : [project ?? container ?? ''];
  return writeCommand(['dockermod', 'move', ...subject, ...(to ? [to] : []), '--from', from, ...leave.flatMap((path) => ['--leave', path])]);
}
