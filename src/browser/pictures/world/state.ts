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
  /**
   * Progress by station id. `roads` and `pipes` highlight the paths of its writes and its watch, and `awake`
   * makes the eye on its tower look up.
   */
  readonly roads: Record<string, number>;
  readonly pipes: Record<string, number>;
  readonly awake: Record<string, number>;
  /** The parts that are down: a station's id, `server`, `registry`, or an etcd member such as `disk 0`. */
  readonly stopped: Set<string>;
  /** The ids of the stations that run the reader's code. */
  readonly readers: Set<string>;
  /** How far a write has come through the API server's checks, as the `u` coordinate of a `Point`. */
  checkedTo: number;
  rejectingGate: number | undefined;
  hasWebhook: boolean;
  hasRegistry: boolean;
  /** For each etcd member, the progress of the check mark that shows that it has saved the write. */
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

/** A node's scheduler score, drawn as a stack of bricks. */
export interface ScoreStack {
  readonly isRefused: boolean;
  readonly isCordoned: boolean;
  readonly bricks: readonly { readonly height: number; readonly tone: Tone; readonly landed: number }[];
}

export interface NodeState {
  /** The progress of lifting the node's cover, which reveals its inside. */
  readonly open: number;
  readonly isCordoned?: boolean;
  readonly isDown?: boolean;
  readonly isRuntimeDown?: boolean;
  /** The rotation of the gear that shows containerd working. */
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
  /** The progress of raising the walls that stand for its Linux namespaces. */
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
  /** The part that the kubelet can't create. It's drawn as an outline. */
  readonly lacks?: 'sandbox' | 'container' | undefined;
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

/** An object that moves through the picture, such as a write or a watch event. */
export interface Mover {
  readonly key: string;
  readonly at: Point;
  readonly cargo: Cargo;
  readonly size: number;
  /** The id of the part of the picture that this object rests on, such as `etcd`. They fade together. */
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
