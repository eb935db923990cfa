/**
 * Static Pods, which a kubelet runs from the files in a folder, whether or not there's an API server.
 * Source: pkg/kubelet/config/{file,common}.go, 1.36.4.
 */
import { hexadecimal, sha256 } from '../../api/encoding/sha256.ts';
import { utf8 } from '../../api/encoding/utf8.ts';
import type { Pod } from '../../api/generated/core-v1.ts';
import { deepFreeze, objectKey } from '../../api/object.ts';
import { qosClass } from '../../api/qos-class.ts';
import { type FileNode, nodeAt } from '../../linux/files.ts';
import type { Log } from '../../linux/klog.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { rfc3339Micro } from '../../sim/time.ts';
import type { StaticPodSource } from '../kubelet-core.ts';
import type { Worker, WorkerContext } from '../worker-context.ts';
import { HASH, MIRROR, MirrorPods } from './mirror-pods.ts';

export interface StaticPodOptions {
  /** `staticPodPath`, which is a folder or one file. Without it, there are no static Pods. */
  readonly path: string | undefined;
  readonly log: Log;
  /** Decodes a file by the API server's rules, and adds the defaults. Returns the Pod, or what's wrong with it. */
  decode(text: string): Pod | string;
}

interface Manifest {
  readonly text: string;
  readonly pod: ReadonlyPod | undefined;
}

/** How often the files are checked for changes. A real kubelet uses inotify instead. */
const POLL_INTERVAL = '1s';
/** The number of polls between repeats of a file's errors. A real kubelet rereads all files every 20 s. */
const POLLS_PER_REREAD = 20;

export class StaticPods implements StaticPodSource {
  readonly mirrorPods: MirrorPods;
  readonly #kubelet: WorkerContext;
  readonly #options: StaticPodOptions;
  /** The manifest files as of the last poll, by path. */
  #manifests = new Map<string, Manifest>();
  /** The Pods that the sync loop has been given, by `namespace/name`. */
  readonly #running = new Map<string, ReadonlyPod>();
  /** The workers of removed Pods. A Pod with the same name waits until that worker has finished. */
  readonly #terminating = new Map<string, Worker | undefined>();
  readonly #rejected = new WeakSet<ReadonlyPod>();
  #pollCount = 0;

  constructor(kubelet: WorkerContext, options: StaticPodOptions) {
    this.#kubelet = kubelet;
    this.#options = options;
    this.mirrorPods = new MirrorPods(kubelet, this.#running, options.log);
  }

  /** Starts the Pods of the files that are there now, and keeps watching. */
  start(): void {
    const { sim, name } = this.#kubelet;
    if (!this.#options.path) return;
    this.#poll();
    sim.spawn(`${name} static pods`, async () => {
      for (await sim.sleep(POLL_INTERVAL); !this.#kubelet.isStopped; await sim.sleep(POLL_INTERVAL)) {
        sim.cause = undefined;
        this.#poll();
      }
    });
  }

  mirrors(pod: ReadonlyPod): boolean {
    const { uid, annotations = {} } = pod.metadata;
    if (annotations[MIRROR] === undefined && annotations[HASH] !== uid) return false;
    this.mirrorPods.update(objectKey(pod));
    return true;
  }

  #poll(): void {
    const manifests = new Map<string, Manifest>();
    const repeatsErrors = this.#pollCount++ % POLLS_PER_REREAD === 0;
    for (const [path, text] of this.#readFiles(repeatsErrors)) {
      const known = this.#manifests.get(path);
      const isKnown = known?.text === text && (known.pod || !repeatsErrors);
      manifests.set(path, isKnown ? known : { text, pod: this.#parseManifest(path, text) });
    }
    this.#manifests = manifests;
    // Of two files for the same Pod, the later one in the alphabet wins.
    const wanted = new Map(
      [...manifests.values()].flatMap(({ pod }) => (pod ? [[objectKey(pod), pod]] : [])),
    );
    for (const [key, pod] of this.#running) {
      if (wanted.get(key)?.metadata.uid === pod.metadata.uid) this.#logRejection(pod);
      else this.#remove(key, pod);
    }
    for (const [key, pod] of wanted)
      if (!this.#running.has(key) && this.#terminating.get(key)?.finished !== false) this.#add(key, pod);
  }

  #add(key: string, pod: ReadonlyPod): void {
    this.#terminating.delete(key);
    this.#running.set(key, pod);
    this.#kubelet.updates.send({ operation: 'ADD', pod });
  }

  #remove(key: string, pod: ReadonlyPod): void {
    const { workers, updates } = this.#kubelet;
    this.#running.delete(key);
    this.#terminating.set(key, workers.get(pod.metadata.uid ?? ''));
    updates.send({ operation: 'REMOVE', pod });
    this.mirrorPods.update(key);
  }

  /**
   * Logs, once, that the kubelet rejected a Pod. If that Pod is the API server, nothing else can report it.
   */
  #logRejection(pod: ReadonlyPod): void {
    const { phase, reason, message = '' } = this.#kubelet.statuses.get(pod);
    if (phase !== 'Failed' || !reason || this.#rejected.has(pod)) return;
    this.#rejected.add(pod);
    this.#options.log('I kubelet.go:2614', 'Pod admission denied', { pod: objectKey(pod), reason, message });
  }

  /** Reads the files at `staticPodPath`, whatever their extension. Skips names that start with a dot. */
  #readFiles(logsErrors: boolean): (readonly [path: string, text: string])[] {
    const { disk } = this.#kubelet;
    const { path = '', log } = this.#options;
    const entry = nodeAt(disk, path);
    if (!entry && logsErrors)
      log('E file.go:103', 'Unable to read config path', { err: 'path does not exist, ignoring', path });
    const names = entry?.kind === 'directory' ? [...entry.entries.keys()].sort() : undefined;
    const paths = names?.flatMap((name) =>
      name.startsWith('.') ? [] : `${path.replace(/\/$/, '')}/${name}`,
    );
    const textOf = (node: FileNode | undefined): string[] => (node?.kind === 'file' ? [node.text] : []);
    return (paths ?? [path]).flatMap((each) =>
      textOf(nodeAt(disk, each)).map((text) => [each, text] as const),
    );
  }

  #parseManifest(path: string, text: string): ReadonlyPod | undefined {
    const { sim, nodeName } = this.#kubelet;
    const pod = this.#options.decode(text);
    if (typeof pod === 'string') {
      const err = pod.startsWith('couldn') ? `${path}: ${pod}` : pod;
      this.#options.log('E file.go:186', 'Could not process manifest file', { err, path });
      return undefined;
    }
    // Any change to the Pod gives it a new uid, so the kubelet replaces it.
    const uid = hexadecimal(sha256(utf8(JSON.stringify([pod, nodeName, path])))).slice(0, 32);
    const { name, namespace = 'default', labels, annotations } = pod.metadata;
    const origin = {
      'kubernetes.io/config.seen': rfc3339Micro(sim.now),
      'kubernetes.io/config.source': 'file',
    };
    return deepFreeze<Pod>({
      ...pod,
      metadata: {
        name: `${name}-${nodeName}`,
        namespace,
        uid,
        ...(labels && { labels }),
        annotations: { ...annotations, [HASH]: uid, ...origin },
      },
      spec: {
        ...pod.spec,
        nodeName,
        tolerations: [...(pod.spec.tolerations ?? []), { operator: 'Exists', effect: 'NoExecute' }],
      },
      status: { phase: 'Pending', qosClass: qosClass(pod) },
    });
  }
}
