/**
 * Adds API traffic to a frame: writes that travel along roads, and watch events ("copies") that travel in
 * pipes.
 */
import { between, clamp, ease, mix } from '../clock/motion.ts';
import { type Point, shifted } from '../shapes/projection.ts';
import { GATES, type Station, TOWER, TOWER_RADIUS, type Writer } from './layout.ts';
import type { Cargo, WorldState } from './state.ts';

interface Trip {
  readonly key: string;
  readonly cargo: Cargo;
  /** The trip's progress, from 0 to 1. */
  readonly share: number;
  /** Whether its road or pipe lights up. */
  readonly isLit: boolean;
}

interface WriteTrip extends Trip {
  /** How the write looks after the API server's third check (defaulting and mutating admission). */
  readonly filled?: Cargo;
  /** The index of the API server check that rejects the write. Each check is drawn as a gate. */
  readonly rejectedBy?: number | undefined;
}

/** How far in front of a gate a rejected write stops, in the picture's 3D units. */
export const STOPPING_DISTANCE = 26;

/** Draws a write on its way along its road, through the API server's gates, and into etcd. */
export function sendWrite(state: WorldState, from: Writer, trip: WriteTrip): void {
  const { key, share, isLit, rejectedBy } = trip;
  if (share <= 0) return;
  const gate = rejectedBy === undefined ? undefined : GATES[rejectedBy];
  const length = gate === undefined ? from.write.length : from.road.length + gate - STOPPING_DISTANCE;
  const distance = length * mix(share, ease(share), 0.5);
  const at = from.write.at(distance / from.write.length);
  const inHall = distance > from.road.length ? at[0] : 0;
  if (isLit) {
    state.roads[from.id] = Math.max(state.roads[from.id] ?? 0, clamp(distance / from.road.length));
    state.checkedTo = Math.max(state.checkedTo, inHall);
  }
  if (gate !== undefined && share >= 1) state.rejectingGate = rejectedBy;
  const cargo = inHall > GATES[2] ? (trip.filled ?? trip.cargo) : trip.cargo;
  if (share < 1 || gate !== undefined) state.movers.push({ key, at, cargo, size: Math.min(1.1, share * 25) });
}

interface CopyTrip extends Trip {
  /**
   * The copy's index in the pile on the watcher's roof. If unset, the watcher ignores it, and it vanishes.
   */
  readonly pile?: number | undefined;
}

/** Draws a watch event on its way from etcd, through the API server, and down a watcher's pipe. */
export function sendCopy(state: WorldState, to: Station, { key, cargo, share, isLit, pile }: CopyTrip): void {
  if (share <= 0) return;
  const along = mix(share, ease(share), 0.5);
  const beforePipe = to.copy.length - to.pipe.length - 80;
  const lit = clamp((along * to.copy.length - beforePipe) / to.pipe.length);
  if (isLit) state.pipes[to.id] = Math.max(state.pipes[to.id] ?? 0, lit);
  const arrived = between(along, 0.9, 1);
  const size = pile === undefined ? 0.92 * (1 - arrived) : 0.92;
  if (pile !== undefined) state.awake[to.id] = Math.max(state.awake[to.id] ?? 0, arrived);
  const at = shifted(to.copy.at(along), (pile ?? 0) * 9 * arrived, (pile ?? 0) * 8 * arrived);
  if (size > 0) state.movers.push({ key, at, cargo, size, on: share >= 1 ? to.id : undefined });
}

export const isInTower = ([u, v]: Point): boolean => Math.hypot(u - TOWER, v) < TOWER_RADIUS - 4;
