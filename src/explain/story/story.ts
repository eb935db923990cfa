/**
 * The data behind the story, the animation on the title page that follows one Pod. It's plain JSON, so the
 * build can store it and a worker can send it. Times are in microseconds since the command started, and a
 * missing time means that the event never happened.
 */

import type { ReaderCall } from '../questions/calls.ts';
import type { GateName } from '../questions/requests.ts';
import type { AuthorRole } from '../questions/versions.ts';
import type { Aftermath, Intervention, OlderPod } from './interventions/intervention.ts';
import type { ManifestSummary } from './summary.ts';
import type { StoryVerdict } from './verdict.ts';

/** The scenes, in their order. `owners` comes once for each controller on the way to the Pod. */
export const sceneKinds = [
  'send',
  'check',
  'store',
  'watch',
  'owners',
  'schedule',
  'bind',
  'sandbox',
  'image',
  'process',
  'report',
  'request',
] as const;

export type SceneKind = (typeof sceneKinds)[number];

/** The weight of the reader's scoring plugin, unless its file exports a `weight`. */
export const PLUGIN_WEIGHT = 5;

export interface Story {
  /** The command line, with `kubectl`. */
  readonly command: string;
  /** What kubectl printed, and when it exited. */
  readonly printed: { readonly text: string; readonly exitCode: number; readonly at: number };
  /** The objects that kubectl tried to create, in their order. */
  readonly documents: readonly SentDocument[];
  /** The index in `documents` of the one that the story follows. */
  readonly followed: number;
  /** The followed document on its way through the API server. Missing if kubectl never sent it. */
  readonly passage?: Passage;
  /** The Pod's own way through the API server, if a controller sent it. */
  readonly podPassage?: Passage;
  /** The members of etcd. */
  readonly etcd: readonly { readonly name: string }[];
  /** The Pod's owners, the outermost first: a Deployment, then its ReplicaSet. Empty for a bare Pod. */
  readonly owners: readonly StoryOwner[];
  readonly nodes: readonly StoryNode[];
  readonly watchers: readonly StoryWatcher[];
  /** Up to 60 Pods of the followed document. The story follows the first one. */
  readonly pods: readonly StoryPod[];
  /** Every write of the followed document, the other owners and the first 12 Pods, in order. */
  readonly writes: readonly StoryWrite[];
  /** Every line that the followed Pod's YAML has had. If there's no Pod, those of the followed document. */
  readonly lines: readonly StoryLine[];
  /**
   * Every line that the followed document had until it was stored. Only set if that document is the Pod's
   * owner.
   */
  readonly ownerLines?: readonly StoryLine[];
  readonly request?: ServiceRequest;
  /** The title of the web page that the running Pod serves, if it serves one. */
  readonly page?: string;
  /** The calls of the reader's webhook and plugin. */
  readonly calls?: readonly ReaderCall[];
  /** What the reader did to the cluster, such as stopping a component. */
  readonly interventions?: readonly Intervention[];
  /** The source of a program that reproduces the run. Only set if there are interventions. */
  readonly program?: string;
  readonly aftermath?: Aftermath;
  readonly olderPod?: OlderPod;
  readonly scenes: readonly StoryScene[];
  /** Why the story stops early. Missing if the Pod got all the way. */
  readonly verdict?: StoryVerdict;
  /** The results for the whole manifest. Unset if the story started with a command. */
  readonly summary?: ManifestSummary;
  /** What `kubectl get pods` printed at the end. */
  readonly table: string;
  /** What we did for the reader or can't simulate, such as a namespace that we created. `code` is in backticks. */
  readonly notes: readonly string[];
  readonly endsAt: number;
}

export interface StoryScene {
  /** An id that's unique in the story. It equals `kind`, except for ids such as `owners-ReplicaSet`. */
  readonly id: string;
  readonly kind: SceneKind;
  /** The index in `Story.owners` of the owner whose controller acts. Only set in `owners` scenes. */
  readonly owner?: number;
  /**
   * `stuck` marks the scene in which the story stops. Later scenes are `unreached`, and have zero duration.
   */
  readonly state: 'done' | 'stuck' | 'unreached';
  readonly from: number;
  readonly to: number;
}

export interface SentDocument {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly namespace?: string;
  /** `unknown` means that the cluster has no definition of this kind. */
  readonly outcome: 'created' | 'rejected' | 'unknown';
  readonly message?: string;
  /** Whether it's a Pod, or a kind whose controller creates Pods. */
  readonly makesPods: boolean;
}

/** One request's way through the API server's checks. */
export interface Passage {
  readonly kind: string;
  readonly name: string;
  readonly sentAt: number;
  /** The outcome at each of the five checks, in the order of `gateNames`. */
  readonly gates: readonly {
    readonly name: GateName;
    readonly outcome: 'passed' | 'rejected' | 'unreached';
    readonly at?: number;
  }[];
  /** The reader's webhook, if it was called. `added` has the names of the containers that it added. */
  readonly webhook?: {
    readonly at: number;
    readonly outcome: 'changed' | 'unchanged' | 'rejected';
    readonly added: readonly string[];
  };
  readonly storedAt?: number;
  readonly answeredAt: number;
  /** The HTTP status, such as 201. */
  readonly status: number;
}

export interface StoryOwner {
  readonly kind: string;
  readonly name: string;
  /** The name of the owner's controller, such as `deployment-controller`. */
  readonly controller: string;
  readonly storedAt: number;
  /** The desired number of Pods. */
  readonly wants?: number;
  /** The kind of object that the controller creates. */
  readonly makes: string;
  /** When the next object on the way to the followed Pod was stored. */
  readonly madeAt?: number;
}

export interface StoryNode {
  readonly name: string;
  readonly isControlPlane: boolean;
  readonly cpu: string;
  /**
   * The effect of the node's taint. `NoSchedule` keeps Pods away, and `PreferNoSchedule` only costs points.
   */
  readonly taint?: 'NoSchedule' | 'PreferNoSchedule';
  /** Why the scheduler ruled out this node for the followed Pod. */
  readonly refused?: { readonly plugin: string; readonly reason: string };
  /** Each plugin's score, multiplied by its weight. Empty if the node wasn't scored. */
  readonly points: readonly {
    readonly plugin: string;
    readonly points: number;
    readonly isReaders: boolean;
    /** The plugin's weight. Only set for the reader's plugin. */
    readonly weight?: number;
  }[];
  readonly total?: number;
}

export interface StoryWatcher {
  /** The component's name, such as `scheduler`, `deployment-controller` or `kubelet/node-1`. */
  readonly name: string;
  readonly role: 'scheduler' | 'controller' | 'kubelet';
  /** The watch events that the component received. `write` is an index into `Story.writes`. */
  readonly copies: readonly { readonly at: number; readonly write: number }[];
}

/** Who wrote a line, or sent a write. `reader` is the reader's webhook. */
export type StoryAuthor = Exclude<AuthorRole, 'defaults'>;

export interface StoryWrite {
  readonly author: StoryAuthor;
  /** The sender: `kubectl`, or the name of a watcher. */
  readonly by: string;
  readonly kind: string;
  readonly name: string;
  /** Whether the write creates the object, as opposed to updating it. */
  readonly creates: boolean;
  /** The one line that matters most, such as `nodeName: node-1` or `phase: Running`. */
  readonly says: string;
  readonly sentAt: number;
  readonly storedAt: number;
}

export interface StoryLine {
  readonly text: string;
  readonly author: StoryAuthor;
  /** When the line got this text. */
  readonly at: number;
  /** When it was changed or removed. */
  readonly until?: number;
  /** Whether the line is one of the few that the compact view shows. */
  readonly isKey: boolean;
}

export interface StoryPod {
  readonly name: string;
  readonly namespace: string;
  readonly storedAt: number;
  readonly node?: string;
  /** When the scheduler picked a node or gave up. */
  readonly decidedAt?: number;
  /** When `nodeName` was stored. */
  readonly boundAt?: number;
  /** When the kubelet learned of the Pod. */
  readonly heardAt?: number;
  readonly volumes: readonly { readonly name: string; readonly mountedAt?: number }[];
  /** When the kubelet asked for the sandbox, when it got its address, and when `pause` ran. */
  readonly sandbox: { readonly askedAt?: number; readonly cabledAt?: number; readonly readyAt?: number };
  readonly ip?: string;
  readonly usesHostNetwork: boolean;
  /** The kind of the Pod's owner at the end of the run. Even a bare Pod may be adopted by a ReplicaSet. */
  readonly owner?: string;
  /** All containers, with the init containers first. */
  readonly containers: readonly StoryContainer[];
  /** kubectl's STATUS and READY columns, each time that one of them changed. */
  readonly statuses: readonly { readonly at: number; readonly status: string; readonly ready: string }[];
}

export interface StoryContainer {
  readonly name: string;
  /** A `sidecar` is an init container that keeps running. */
  readonly role: 'init' | 'sidecar' | 'main';
  /** Whether the reader's webhook added it. */
  readonly isReaders: boolean;
  readonly image: string;
  /**
   * Whether the engine doesn't know the image. Its layers are then invented, so don't show their number or
   * size.
   */
  readonly isStandIn: boolean;
  /** The image pull, if the kubelet requested one. `layers` only has those that the node didn't have yet. */
  readonly pull?: {
    readonly from: number;
    readonly to: number;
    readonly failed: boolean;
    readonly layers: readonly { readonly bytes: number }[];
  };
  /** The container's first few runs. */
  readonly runs: readonly {
    readonly createdAt: number;
    readonly startedAt?: number;
    readonly exitedAt?: number;
    readonly exitCode?: number;
  }[];
  /** The first few results of its probes. */
  readonly probes: readonly {
    readonly at: number;
    readonly probe: 'startup' | 'readiness' | 'liveness';
    readonly passed: boolean;
  }[];
  readonly hasReadinessProbe: boolean;
  readonly hasMemoryLimit: boolean;
}

/** A request to a Service that selects the Pods, sent from a node. */
export interface ServiceRequest {
  readonly service: string;
  readonly address: string;
  readonly port: number;
  /** When an EndpointSlice first listed a Pod as ready. */
  readonly listedAt?: number;
  /** When kube-proxy on the client's node first had a rule with an endpoint for the Service. */
  readonly ruleAt?: number;
  readonly fromNode: string;
  readonly sentAt: number;
  readonly endedAt: number;
  readonly outcome: 'answered' | 'refused' | 'no endpoints' | 'timed out' | 'unreachable';
  /** The Pod that kube-proxy's rule picked. */
  readonly pod?: string;
  readonly targetPort?: number;
  /** For how long earlier requests were refused, because the Pod wasn't listening yet. */
  readonly refusedFor?: number;
  /** The name of a NetworkPolicy that blocks requests from every node but the Pod's own. */
  readonly policy?: string;
}

/** The document that the story is about at a moment: the Pod, or its owner until the Pod is sent. */
export function documentAt(story: Story, at: number): { kind: string; name: string; lines: StoryLine[] } {
  const isOwner = story.ownerLines !== undefined && at < (story.lines[0]?.at ?? 0);
  const { kind = '', name = '' } = (!isOwner && story.podPassage) || story.documents[story.followed] || {};
  const lines = (isOwner && story.ownerLines) || story.lines;
  return { kind, name, lines: lines.filter((line) => line.at <= at && at < (line.until ?? Infinity)) };
}
