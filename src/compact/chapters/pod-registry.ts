/**
 * Admits a Pod in the order that Kubernetes uses: `mutate`, the
 * server's own rules, `validate`, and then the database.
 */

import { checkPod } from '../cluster/check-pod.ts';
import { isSame, type Pod } from '../cluster/objects.ts';
import { NotingRegistry } from '../driver/network.ts';
import type { KubeObject } from '../objects.ts';
import { Status } from '../status.ts';
import type { Store } from '../store.ts';
import { update } from '../update.ts';
import { changesBetween } from '../words.ts';
import { causeIn, type Journal, senderOf } from './journal.ts';
import { callExport, FunctionMistake, type ReaderFiles, refusePromise } from './reader-files.ts';

const FILE = 'admission.ts';
/** Each keystroke runs everything again, so stay small. */
const PODS_MAX = 20;

type Hook = 'mutate' | 'validate';

interface Owner {
  readonly files: ReaderFiles;
  readonly journal: Journal;
}

export class PodRegistry extends NotingRegistry {
  #owner: Owner;
  #created = 0;

  constructor(store: Store, owner: Owner) {
    super(store);
    this.#owner = owner;
  }

  override create(key: string, sent: KubeObject): KubeObject {
    if (sent.kind !== 'Pod') return super.create(key, sent);
    const pod = this.#admitPod(sent);
    // `mutate` may have renamed the Pod.
    const { name } = pod.metadata;
    this.#pass('server', name, () => {
      if (this.store.get(`pods/${name}`)) throw new Status('AlreadyExists', `pods "${name}" already exists`);
      const pods = this.store.list().filter(({ kind }) => kind === 'Pod');
      if (pods.length >= PODS_MAX)
        throw new Status('Forbidden', `the compact cluster only stores ${PODS_MAX} Pods`);
    });
    this.#created++;
    return this.store.put(`pods/${name}`, pod);
  }

  override update(key: string, sent: KubeObject): KubeObject {
    if (sent.kind !== 'Pod') return super.update(key, sent);
    const old = this.get(key) as Pod;
    const pod = this.#admitPod(sent, old);
    if (!isSame(pod, old)) update(this.store, key, pod);
    return this.get(key);
  }

  #admitPod(sent: KubeObject, old?: Pod): Pod {
    const { journal } = this.#owner;
    const pod = this.#pass('mutate', sent.metadata.name, () => this.#mutate(withDefaults(sent)));
    const name = String(pod.metadata.name ?? sent.metadata.name);
    this.noted = { sent: structuredClone(pod) };
    if (pod.status && !isSame(pod.status, old?.status ?? {}))
      journal.record(
        'API server',
        'drops the status',
        { type: 'status-dropped', pod: name },
        isSame(pod.status, sent.status) ? journal.network.place : { file: FILE, functionName: 'mutate' },
      );
    pod.status = old?.status ?? { phase: 'Pending' };
    pod.metadata.uid = old?.metadata.uid ?? `pod-${this.#created + 1}`;
    this.#pass('server', name, () => checkPod(pod, old));
    this.#pass('validate', name, () => {
      if (!isSame(this.#callHook('validate', pod), pod))
        journal.note(
          '`validate` only changed its own copy of the Pod. To change the stored Pod, use `mutate`.',
        );
    });
    return pod;
  }

  #mutate(sent: Pod): Pod {
    const { journal } = this.#owner;
    const pod = this.#callHook('mutate', sent);
    const changes = changesBetween(sent, pod);
    const hasMoreContainers = pod.spec.containers?.length > sent.spec.containers?.length;
    if (changes)
      journal.record(
        'API server',
        hasMoreContainers ? 'adds a container' : describeChanges(changes),
        {
          type: 'mutated',
          pod: String(pod.metadata.name ?? sent.metadata.name),
          by: senderOf(journal.network.sender),
        },
        { file: FILE, functionName: 'mutate' },
      );
    return pod;
  }

  /** Gives the hook a copy of the Pod, and returns that copy. */
  #callHook(hook: Hook, pod: Pod): Pod {
    const { files } = this.#owner;
    if (!files[FILE]) return pod;
    const copy = structuredClone(pod);
    const result = callExport(files, FILE, hook, copy);
    refusePromise(hook, result);
    const isMeantAsAnswer =
      hook === 'mutate'
        ? result !== copy && Object(result).metadata
        : result === false || typeof result === 'string';
    if (isMeantAsAnswer || result instanceof Error)
      throw new FunctionMistake(
        hook,
        `The API server can't use what ${hook} returns.`,
        'To reject the Pod, throw a Status. To change it, set its fields in mutate.',
      );
    return withDefaults(JSON.parse(JSON.stringify(copy)));
  }

  /** Runs one stage. If it throws, the Pod is rejected. */
  #pass<Result>(at: Hook | 'server', pod: string, stage: () => Result): Result {
    const { journal } = this.#owner;
    try {
      return stage();
    } catch (thrown) {
      const error = explainThrown(at, thrown);
      const status = error instanceof Status ? error : new Status('InternalError', `${at} failed`);
      if (status !== error) journal.fail(FILE, error);
      this.noted = { isRefused: true };
      const thrownAt = causeIn(FILE, error);
      journal.record(
        'API server',
        `rejects ${pod}`,
        {
          type: 'rejected',
          pod,
          by: senderOf(journal.network.sender),
          at,
          message: status.message,
        },
        at === 'server' ? journal.network.place : thrownAt.line ? thrownAt : { file: FILE, functionName: at },
      );
      throw status;
    }
  }
}

const withDefaults = (pod: KubeObject): Pod =>
  ({
    ...pod,
    metadata: { ...pod.metadata, labels: pod.metadata?.labels ?? {} },
    spec: { containers: [], ...pod.spec },
  }) as Pod;

/** Turns `+a=1 +b=2 −b=1 −c=3` into `adds a=1, sets b=2, removes c=3`. */
function describeChanges(changes: string): string {
  const all = changes.split(/ (?=[+−])/);
  const phrases = all.flatMap((change) => {
    const [pair, name] = [change.slice(1), change.slice(1, change.indexOf('=') + 1)];
    const isReplaced = ['+', '−'].every((sign) => all.some((other) => other.startsWith(sign + name)));
    if (change.startsWith('−')) return isReplaced ? [] : `removes ${pair}`;
    return `${isReplaced ? 'sets' : 'adds'} ${pair}`;
  });
  return phrases.join(', ');
}

/** Explains a rejection that lacks a reason or a message, such as `throw 'no'`. Other errors stay as they are. */
function explainThrown(hook: string, thrown: unknown): unknown {
  if (thrown instanceof Status ? thrown.message : Object(thrown).stack !== undefined) return thrown;
  return new FunctionMistake(
    hook,
    'A rejection needs a reason and a message.',
    "Write throw new Status('Forbidden', 'your message').",
  );
}
