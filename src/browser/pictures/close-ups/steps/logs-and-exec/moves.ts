/** The way that each beat's request takes, and when it gets where. */
import { between } from '../../../clock/motion.ts';
import { type Beat, growthOf, isLeadIn } from './beats.ts';
import type { Failure } from './facts.ts';
import type { Leg } from './layout.ts';

export interface Move extends Beat {
  readonly legs: readonly Leg[];
  /** The legs that the answer takes backward. */
  readonly legsBack: readonly Leg[];
  /** How far the request has come, and then the answer, from 0 to 1. */
  readonly out: number;
  readonly back: number;
  readonly hasFailed: boolean;
}

const TO_KUBELET: readonly Leg[] = ['request', 'call', 'port'];
const TO_RUNTIME: readonly Leg[] = [...TO_KUBELET, 'runtime'];

const ways: Readonly<Record<Beat['name'], readonly Leg[]>> = {
  Get: ['request', 'store'],
  File: ['output', 'write'],
  Call: TO_KUBELET,
  Exec: [...TO_RUNTIME, 'exec'],
  Write: ['output', 'write'],
  Logs: [...TO_KUBELET, 'read'],
  Attach: TO_RUNTIME,
  Forward: TO_RUNTIME,
};

const failedWays: Readonly<Record<Failure, readonly Leg[]>> = {
  'in kubectl': [],
  'no server': ['request'],
  'no etcd': ways.Get,
  rejected: ['request'],
  'not found': ways.Get,
  'no node': ['request'],
  'timed out': ['request', 'call'],
  refused: ['request', 'call'],
  'in kubelet': TO_KUBELET,
  'no runtime': TO_RUNTIME,
  'not started': ways.Exec,
  'no file': ways.Logs,
  broken: ['request', 'call'],
};

export function moveOf(beat: Beat, previous: Beat | undefined, share: number): Move {
  const { name, trip } = beat;
  const failure = isLeadIn(beat) ? undefined : trip.failure;
  const way = failure ? failedWays[failure] : name === 'Write' && growthOf(trip) === 0 ? [] : ways[name];
  const isOneWay = failure !== undefined || isLeadIn(beat) || name === 'Write';
  return {
    ...beat,
    legs: previous?.name === 'Call' && way.length > TO_KUBELET.length ? way.slice(TO_KUBELET.length) : way,
    legsBack: isOneWay ? [] : way,
    out: between(share, 0, isOneWay ? 0.85 : 0.42),
    back: between(share, isOneWay ? 0.85 : 0.52, 0.95),
    hasFailed: failure !== undefined,
  };
}
