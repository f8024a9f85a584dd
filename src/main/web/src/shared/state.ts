import type { Container, NodeState } from '../api/types';

export type Tone = 'good' | 'bad' | 'warn' | 'off' | 'unknown';

export type Shape = 'on' | 'off' | 'changing' | 'paused' | 'sick' | 'failed' | 'unknown';

export interface Description {
  shape: Shape;
  text: string;
  tone: Tone;
  /** Whether the time of the end matters. */
  isEnded: boolean;
}

/** A state is a shape and a word, never a colour alone. */
export function describe(container: Container, node: NodeState): Description {
  const { state, health, exitCode } = container;
  if (node !== 'up') {
    return { shape: 'unknown', text: `was ${state}`, tone: 'unknown', isEnded: false };
  }
  if (state === 'running') {
    switch (health) {
      case 'unhealthy':
        return { shape: 'sick', text: 'unhealthy', tone: 'bad', isEnded: false };
      case 'starting':
        return { shape: 'changing', text: 'starting', tone: 'warn', isEnded: false };
      default:
        return { shape: 'on', text: health ?? 'running', tone: 'good', isEnded: false };
    }
  }
  if (state === 'exited' || state === 'dead') {
    const isFailure = (exitCode ?? 0) !== 0;
    const text = exitCode === undefined ? state : `${state} (${exitCode})`;
    return { shape: isFailure ? 'failed' : 'off', text, tone: isFailure ? 'bad' : 'off', isEnded: true };
  }
  const shape = state === 'created' ? 'off' : state === 'paused' ? 'paused' : 'changing';
  return { shape, text: state, tone: state === 'created' ? 'off' : 'warn', isEnded: false };
}

export interface NodeDescription {
  shape: Shape;
  text: string;
  tone: Tone;
}

export function describeNode(node: {
  state: NodeState;
  draining?: boolean;
  registered?: boolean;
  leaving?: boolean;
}): NodeDescription {
  if (node.state === 'lost') {
    return { shape: 'failed', text: 'lost', tone: 'bad' };
  }
  if (node.state === 'engine-down') {
    return { shape: 'sick', text: 'Docker is down', tone: 'bad' };
  }
  if (node.registered === false) {
    return { shape: 'off', text: 'unregistered', tone: 'off' };
  }
  if (node.draining) {
    return { shape: 'changing', text: 'draining', tone: 'warn' };
  }
  return node.leaving ? { shape: 'changing', text: 'stopping', tone: 'warn' } : { shape: 'on', text: 'up', tone: 'good' };
}
