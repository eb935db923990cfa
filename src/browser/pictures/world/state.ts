/** Everything that one frame of the world shows. The story and the replay of a run each compute one. Shares run from 0 to 1. */
import type { Mark } from '../shapes/process.tsx';
import type { Point } from '../shapes/projection.ts';
import type { Tone } from '../shapes/tone.ts';
import type { Way } from './way.ts';

export interface WorldState {
  /** The lines on the laptop's screen. */
  screen: readonly ScreenLine[];
  /** By a station's id: the share of its road and of its pipe that's lit, and how far its eye looks up. */
  readonly roads: Record<string, number>;
  readonly pipes: Record<string, number>;
  readonly awake: Record<string, number>;
  /** What has stopped: a station's id, `server`, `registry`, or `disk 0`. */
  readonly stopped: Set<string>;
  /** The ids of the stations that the reader wrote. */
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
  /** The Pod that the story follows is drawn in detail. */
  readonly sandbox?: SandboxState;
  readonly pods: readonly SmallPod[];
  /** How many small Pods there's room for. */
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
  /** The one that the story is about is larger. */
  readonly isMain: boolean;
  readonly files: number;
  readonly cgroup: number;
  /** How far the walls for its Linux namespaces have risen. */
  readonly walls: number;
  /** The size of its process, where 1 is normal. */
  readonly size: number;
  readonly tone: Tone;
  readonly mark: Mark | undefined;
  /** It couldn't be created, and is drawn as an outline. */
  readonly isMissing: boolean;
}

export interface SmallPod {
  readonly id: string;
  readonly place: number;
  readonly tray: number;
  readonly size: number;
  readonly tone: Tone;
  readonly mark: Mark | undefined;
  /** Stands for its owner. */
  readonly letter?: string | undefined;
  readonly isOld?: boolean;
}

/** A dotted line for a call that doesn't involve the API server, such as a pull, a probe or a request. */
export interface Trail {
  readonly way: Way;
  readonly share: number;
  readonly tone: Tone;
  /** It's a watch that only one scene has, and is drawn as a pipe. */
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
  /** The id of the station that it rests on, and fades with. */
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
