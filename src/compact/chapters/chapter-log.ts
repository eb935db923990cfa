/** What a chapter's run outputs. The page draws it. */
import type { PodSandbox, RuntimeAction } from '../cluster/runtime.ts';
import type { Command, Row, StoreLog } from '../driver/store-log.ts';
import type { KubeObject } from '../objects.ts';
import type { FieldChange } from './field-changes.ts';

/** The client that sent a request. A kubelet has a `node`. */
export interface Sender {
  part: 'kubectl' | 'scheduler' | 'kubelet';
  node?: string;
}

export interface Sandbox {
  /** The Pod's name. A recreated Pod may have two sandboxes. */
  pod: string;
  address: string;
  container?: 'created' | 'running' | 'exited';
  restarts: number;
}

/** The images and sandboxes that a node really has, even if its kubelet has reported something else. */
export interface RuntimeContents {
  images: string[];
  sandboxes: Sandbox[];
}

export interface NodeScore {
  node: string;
  /** What `score` returned. Absent if `filter` said no. */
  points?: number;
}

/** What a request asks the API server to do with a Pod. */
export interface PodWrite {
  pod: string;
  request: 'create' | 'update' | 'bind' | 'status' | 'delete';
}

/** `pod` is the name of the Pod that the event is about. */
export type ChapterEvent =
  /** run.ts has posted a Pod, which admission hasn't seen yet. After chapter 1, `body` has no `status`. */
  | { type: 'sent'; pod: string; image: string; body: unknown }
  /**
   * A copy has arrived through a watch. A part's first copy and a kubelet's deletions are logged. A kubelet's
   * later copy is only logged, with `isRepeat`, if it leads to a `runtime` event.
   */
  | { type: 'watched'; pod: string; to: Sender; change: 'ADDED' | 'MODIFIED' | 'DELETED'; isRepeat?: true }
  | { type: 'stopped'; part: Sender }
  | { type: 'started'; part: Sender }
  | { type: 'status-dropped'; pod: string }
  | { type: 'mutated'; pod: string; by: Sender; changes: FieldChange[] }
  | {
      type: 'rejected';
      pod: string;
      by: Sender;
      request: PodWrite['request'];
      /** `server` is the API server's own check. */
      at: 'mutate' | 'validate' | 'server';
      message: string;
    }
  | { type: 'stored'; by: Sender; object: KubeObject }
  | { type: 'deleted'; by: Sender; object: KubeObject }
  | { type: 'scored'; pod: string; scores: NodeScore[] }
  | {
      type: 'runtime';
      pod: string;
      node: string;
      action: RuntimeAction;
      /** Why the runtime didn't do it. */
      refusal?: string;
      /** What the runtime has afterward. */
      contents: RuntimeContents;
    }
  | {
      type: 'curl';
      pod: string;
      /** The node that the request reached. */
      node?: string;
      result: 'no-pod' | 'no-address' | 'unreachable' | 'refused' | 'welcome';
    };

export interface ChapterRow extends Row {
  /** An error or a `console.log` has none. */
  event?: ChapterEvent;
}

export interface ChapterCommand extends Command {
  rows: ChapterRow[];
}

/** A command that only reads, and the cluster that it reads. */
export interface Question {
  line: string;
  /** The stored Pods and Nodes. */
  objects: KubeObject[];
  sandboxes: (PodSandbox & { node: string })[];
}

/** Something whose effect only the full cluster can show. Without a `file`, it comes from a typed command. */
export interface Gap {
  /** A field's path, a request such as `POST /namespaces/shop/pods`, or a typed command. */
  field: string;
  file: string | undefined;
  /** For a request or a command that the compact cluster doesn't support: the command's index, and our message. */
  unsupported?: { command: number; message: string };
  /** Whether the reader's code has read the field, which Kubernetes would have filled in. */
  isRead?: true;
}

export interface ChapterLog extends StoreLog {
  /** How many of the five files ran, from 0 to 5. */
  fileCount: number;
  /** The Nodes, before the first command. */
  initialNodes: KubeObject[];
  commands: ChapterCommand[];
  /** Whether one of our limits has ended the run early, so that its last state proves nothing. */
  isCutOff?: boolean;
  gaps?: Gap[];
}
