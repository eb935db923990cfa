/**
 * The data for one frame of the 3D cluster picture, computed by the story or by a run's replay. Progress
 * values ("shares") run from 0 to 1. A "station" is a watching component, such as the scheduler.
 */
import type { Mark } from '../shapes/process.tsx';
import type { Point } from '../shapes/projection.ts';
import type { Tone } from '../shapes/tone.ts';
import type { Way } from './way.ts';

export interface WorldState {
  /** The lines on the laptop's screen. */
  screen: readonly ScreenLine[];
  /** By station id: how much of its road (writes) and pipe (watch) is lit, and how far its eye looks up. */
  readonly roads: Record<string, number>;
  readonly pipes: Record<string, number>;
  readonly awake: Record<string, number>;
  /** What has stopped: a station's id, `server`, `registry`, or `disk 0`. */
  readonly stopped: Set<string>;
  /** The ids of the stations that run the reader's code. */
  readonly readers: Set<string>;
  /** How far a write has come through the API server, on the `u` axis. */
  checkedTo: number;
  rejectingGate: number | undefined;
  hasWebhook: boolean;
  hasRegistry: boolean;
  /** For each member of etcd, how far its tick has appeared. */
  disks: readonly number[];
  scores: readonly ScoreStack[];
  readonly nodes: Record<string, NodeState>;
  readonly trails: Trail[];
  readonly movers: Mover[];
}

export interface ScreenLine {
  readonly text: string;
  readonly tone?: 'good' | 'bad';
}

/** A node in the scheduler's list, with its points as bricks. */
export interface ScoreStack {
  readonly isRefused: boolean;
  readonly isCordoned: boolean;
  readonly bricks: readonly { readonly height: number; readonly tone: Tone; readonly landed: number }[];
}

export interface NodeState {
  /** How far its case has lifted off. */
  readonly open: number;
  readonly isCordoned?: boolean;
  readonly isDown?: boolean;
  readonly isRuntimeDown?: boolean;
  /** How many turns containerd's gear has made. */
  readonly turns?: number;
  readonly images?: readonly { readonly layers: number; readonly tone: Tone }[];
  readonly volumes?: readonly {
    readonly mounted: number;
    readonly isToken: boolean;
    readonly isMissing: boolean;
  }[];
  /** The sandbox of the Pod that the story follows, which is drawn in detail. */
  readonly sandbox?: SandboxState;
  readonly pods: readonly SmallPod[];
  /** The number of slots for `pods`. */
  readonly places: number;
}

export interface SandboxState {
  readonly tray: number;
  readonly cable: number;
  readonly pause: number;
  readonly isMissing: boolean;
  readonly containers: readonly ContainerState[];
}

export interface ContainerState {
  /** Whether this is the story's main container, which is drawn larger. */
  readonly isMain: boolean;
  readonly files: number;
  readonly cgroup: number;
  /** How far the walls for its Linux namespaces have risen. */
  readonly walls: number;
  /** The size of its process, where 1 is normal. */
  readonly size: number;
  readonly tone: Tone;
  readonly mark: Mark | undefined;
  /** Whether the container couldn't be created. It's then drawn as an outline. */
  readonly isMissing: boolean;
}

export interface SmallPod {
  readonly id: string;
  readonly place: number;
  readonly tray: number;
  readonly size: number;
  readonly tone: Tone;
  readonly mark: Mark | undefined;
  /** The letter that identifies the Pod's owner. */
  readonly letter?: string | undefined;
  readonly isOld?: boolean;
}

/** A dotted line for a call that doesn't involve the API server, such as a pull, a probe or a request. */
export interface Trail {
  readonly way: Way;
  readonly share: number;
  readonly tone: Tone;
  /** Draws a pipe instead, for a watch that only appears in one scene. */
  readonly isPipe?: boolean;
}

export type Cargo =
  | { readonly shape: 'document' | 'copy'; readonly bars: readonly Tone[] }
  | { readonly shape: 'slip' | 'envelope' | 'layer' | 'watcher' | 'runc' | 'barrier'; readonly tone: Tone }
  | { readonly shape: 'badge'; readonly tone: Tone; readonly mark: Mark };

export interface Mover {
  readonly key: string;
  readonly at: Point;
  readonly cargo: Cargo;
  readonly size: number;
  /** The id of the part that this object rests on. They fade together. */
  readonly on?: string | undefined;
}

export const emptyState = (): WorldState => ({
  screen: [],
  roads: {},
  pipes: {},
  awake: {},
  stopped: new Set(),
  readers: new Set(),
  checkedTo: 0,
  rejectingGate: undefined,
  hasWebhook: false,
  hasRegistry: true,
  disks: [0],
  scores: [],
  nodes: {},
  trails: [],
  movers: [],
});
