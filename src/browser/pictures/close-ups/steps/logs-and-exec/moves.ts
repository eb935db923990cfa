/** Computes the route and progress of a kubectl request in each beat (one phase of the animation). */
import { between } from '../../../clock/motion.ts';
import { type CommandBeat, isLeadIn, logGrowthOf } from './beats.ts';
import type { CommandFailure } from './facts.ts';
import type { WireSegment } from './layout.ts';

export interface RequestMove extends CommandBeat {
  readonly segments: readonly WireSegment[];
  /** The route segments that the response travels along, listed in the request's direction. */
  readonly responseSegments: readonly WireSegment[];
  /** The progress of the request (`out`) and of the response (`back`), from 0 to 1. */
  readonly out: number;
  readonly back: number;
  readonly hasFailed: boolean;
}

const TO_KUBELET: readonly WireSegment[] = ['request', 'call', 'port'];
const TO_RUNTIME: readonly WireSegment[] = [...TO_KUBELET, 'runtime'];

const routes: Readonly<Record<CommandBeat['name'], readonly WireSegment[]>> = {
  Get: ['request', 'store'],
  File: ['output', 'write'],
  Call: TO_KUBELET,
  Exec: [...TO_RUNTIME, 'exec'],
  Write: ['output', 'write'],
  Logs: [...TO_KUBELET, 'read'],
  Attach: TO_RUNTIME,
  Forward: TO_RUNTIME,
};

const failedRoutes: Readonly<Record<CommandFailure, readonly WireSegment[]>> = {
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

export function computeMove(
  beat: CommandBeat,
  previous: CommandBeat | undefined,
  share: number,
): RequestMove {
  const { name, trip } = beat;
  const failure = isLeadIn(beat) ? undefined : trip.failure;
  const way = failure
    ? failedRoutes[failure]
    : name === 'Write' && logGrowthOf(trip) === 0
      ? []
      : routes[name];
  const isOneWay = failure !== undefined || isLeadIn(beat) || name === 'Write';
  return {
    ...beat,
    segments:
      previous?.name === 'Call' && way.length > TO_KUBELET.length ? way.slice(TO_KUBELET.length) : way,
    responseSegments: isOneWay ? [] : way,
    out: between(share, 0, isOneWay ? 0.85 : 0.42),
    back: between(share, isOneWay ? 0.85 : 0.52, 0.95),
    hasFailed: failure !== undefined,
  };
}
