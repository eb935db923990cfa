/** Computes the route and the progress of the request in each beat (one phase of the animation). */
import { between } from '../../../clock/motion.ts';
import { type Beat, growthOf, isLeadIn } from './beats.ts';
import type { Failure } from './facts.ts';
import type { Leg } from './layout.ts';

export interface Move extends Beat {
  readonly legs: readonly Leg[];
  /** The wires that the response travels along, listed in the request's direction. */
  readonly legsBack: readonly Leg[];
  /** The progress of the request (`out`) and of the response (`back`), from 0 to 1. */
  readonly out: number;
  readonly back: number;
  readonly hasFailed: boolean;
}

const TO_KUBELET: readonly Leg[] = ['request', 'call', 'port'];
const TO_RUNTIME: readonly Leg[] = [...TO_KUBELET, 'runtime'];

const routes: Readonly<Record<Beat['name'], readonly Leg[]>> = {
  Get: ['request', 'store'],
  File: ['output', 'write'],
  Call: TO_KUBELET,
  Exec: [...TO_RUNTIME, 'exec'],
  Write: ['output', 'write'],
  Logs: [...TO_KUBELET, 'read'],
  Attach: TO_RUNTIME,
  Forward: TO_RUNTIME,
};

const failedRoutes: Readonly<Record<Failure, readonly Leg[]>> = {
  'in kubectl': [],
  'no server': ['request'],
  'no etcd': routes.Get,
  rejected: ['request'],
  'not found': routes.Get,
  'no node': ['request'],
  'timed out': ['request', 'call'],
  refused: ['request', 'call'],
  'in kubelet': TO_KUBELET,
  'no runtime': TO_RUNTIME,
  'not started': routes.Exec,
  'no file': routes.Logs,
  broken: ['request', 'call'],
};

export function moveOf(beat: Beat, previous: Beat | undefined, share: number): Move {
  const { name, trip } = beat;
  const failure = isLeadIn(beat) ? undefined : trip.failure;
  const way = failure ? failedRoutes[failure] : name === 'Write' && growthOf(trip) === 0 ? [] : routes[name];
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
