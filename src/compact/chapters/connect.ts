/** Creates the `api` for one of the reader's files, with the driver's checks, limits and log. */
import { host } from '#engine';
import type { Server } from '../api-server.ts';
import { Refused } from '../client.ts';
import { Client, type WatchEvent } from '../cluster/client.ts';
import type { Pod, PodStatus } from '../cluster/objects.ts';
import { Mistake } from '../driver/bugs.ts';
import type { ClientGuard } from '../driver/client-guard.ts';
import { URL_OF_SERVER } from '../driver/network.ts';
import type { Place } from '../driver/store-log.ts';
import { wrap } from '../driver/wrap.ts';
import type { PodWrite } from './chapter-log.ts';
import { causeIn, type Journal, type RequestCause, senderOf } from './journal.ts';
import { noteFilledInFields } from './notes/filled-in.ts';
import { noteOnRequest, recordUnsupported, recordUnusualRequest } from './notes/requests.ts';
import { pickPodName } from './pod-name.ts';
import { expectPod } from './reader-files.ts';

export interface Connection {
  /** The reader passes `api` on to `pickNode`, which needs the journal. */
  api: Client & { journal: Journal };
  guard: ClientGuard;
}

interface ConnectOptions {
  /** Watches only react after this promise, so that a reaction can't overlap an async `start`. */
  started?: Promise<void>;
  /** Returns the server for a request that the reader's line `cause` sends. */
  serverFor?(cause: RequestCause): Server;
}

/** @param name `kubectl`, `scheduler`, or the name of a kubelet's node */
export function connect(
  name: string,
  file: string,
  journal: Journal,
  options: ConnectOptions = {},
): Connection {
  const { serverFor = (cause) => journal.network.connect(name, cause) } = options;
  let lastReaction = options.started ?? Promise.resolve();
  /** Has the stack of the reader's call that sent the latest request. */
  let lastCall: Error | undefined;
  /** What the latest request does to a Pod. */
  let write: PodWrite | undefined;
  /** The stack of each `updateStatus`, by its status, because that method only sends after an await. */
  const statusCalls = new WeakMap<object, Error>();
  const api = new Client(URL_OF_SERVER, (request) =>
    serverFor({ ...causeIn(file, lastCall), write })(request),
  );
  const guard = journal.terminal.guard(api, name);
  const recordCopy = createCopyRecorder(name, journal);

  function trackCopy(object: Pod): void {
    journal.copies.add(file, object);
    noteFilledInFields(object, journal, file);
  }

  function fail(error: unknown, call: Error | undefined): void {
    // A refused write already has its row.
    if (error instanceof Refused) return;
    // An error that arises after an await may have none of the reader's lines in its stack.
    if (error instanceof Error && error.stack && !causeIn(file, error).line) error.stack = call?.stack ?? '';
    journal.network.fail(file, error);
  }
  api.onError = (error) => fail(error, lastCall);

  wrap(api, {
    send(next, method, path, object) {
      lastCall = statusCalls.get(Object(object).status) ?? new Error();
      write = readPodWrite(method, path, object);
      const sending = next(method, path, object);
      const note = noteOnRequest(method, path);
      if (note) journal.note(note);
      const field = `${method} ${path}`;
      if (file === 'run.ts') recordUnusualRequest(field, object, note, journal);
      if (write?.request === 'create' || write?.request === 'update') journal.copies.forget(write.pod);
      const addQuery = (): void => {
        if (!write && !journal.queries.has(path))
          journal.queries.set(path, journal.terminal.typed.length - 1);
      };
      // Without an await, a refusal would be an unhandled rejection in client.ts.
      sending.then(addQuery, (error) =>
        recordUnsupported(field, file, String(Object(error).message), journal),
      );
      return sending;
    },
    list(next, path) {
      const listing = next(path);
      // The caller gets any error from `listing` itself.
      listing.then((objects) => objects.forEach(trackCopy)).catch(() => {});
      return listing;
    },
    watch(next, path, react) {
      // The guard explains this mistake.
      if (typeof react !== 'function') return next(path, react);
      const call = new Error();
      return next(path, (pod, change) => {
        if (guard.isStopped) return;
        const recordRepeat = recordCopy(pod, change, () => causeIn(file, call));
        trackCopy(pod);
        const work = async (): Promise<void> => {
          host.entering(file);
          if (recordRepeat) journal.pendingRepeats.set(name, recordRepeat);
          try {
            await react(pod, change);
          } finally {
            journal.pendingRepeats.delete(name);
          }
        };
        // A client's watches share one queue, so they never race.
        lastReaction = lastReaction.then(() => api.attempt(work));
      }).catch((error) => fail(error, call));
    },
    bind: (next, pod, node) => next(pod, { kind: 'Node', metadata: { name: expectNodeName(node) } }),
    updateStatus(next, pod, status) {
      expectPod('api.updateStatus', pod);
      expectStatus(status);
      statusCalls.set(Object(status), new Error());
      // Wait, so that a missing await is blamed on this call, and not on the `list` within it.
      const updating = Promise.resolve().then(() => next(pod, status));
      return guard.follow('updateStatus', updating);
    },
  });
  /** Names the file again when it resumes after an await, so that a loop there isn't blamed on another file. */
  function reenter<Values extends unknown[], Result>(
    next: (...values: Values) => Promise<Result>,
    ...values: Values
  ): Promise<Result> {
    const [call, enter] = [next(...values), () => host.entering(file)];
    call.then(enter, enter);
    return call;
  }
  wrap(api, { send: reenter, list: reenter, bind: reenter, updateStatus: reenter });
  return { api: Object.assign(api, { journal }), guard };
}

/** Returns undefined for a read, and for a request that isn't about a Pod. */
export function readPodWrite(method: string, path: string, body: unknown): PodWrite | undefined {
  const [match, name, part] = /\/pods(?:\/([^/?]+))?(?:\/(\w+))?\/?(?:\?|$)/.exec(path) ?? [];
  if (!match || /^get$/i.test(method)) return undefined;
  const { metadata } = Object(body);
  const pod = pickPodName(name, metadata?.name, metadata?.generateName);
  if (part === 'binding' || part === 'status') return { pod, request: part === 'status' ? part : 'bind' };
  if (/^delete$/i.test(method)) return { pod, request: 'delete' };
  return { pod, request: /^post$/i.test(method) ? 'create' : 'update' };
}

/**
 * Only logs the copies that give a part new work: a Pod to place, a kubelet's new Pod, or its deletion. For a
 * kubelet's other copies, the recorder returns a function that logs them.
 */
function createCopyRecorder(name: string, journal: Journal) {
  const to = senderOf(name);
  const seen = new Set<string | undefined>();
  return ({ kind, metadata, spec }: Pod, change: WatchEvent, findCause: () => Place) => {
    if (kind !== 'Pod' || to.part === 'kubectl') return undefined;
    const isFirst = change !== 'DELETED' && !seen.has(metadata.uid);
    const isNews = to.node ? isFirst || change === 'DELETED' : isFirst && !spec?.nodeName;
    const event = { type: 'watched', pod: metadata.name, to, change } as const;
    const words = `${name} sees ${metadata.name}${change === 'DELETED' ? ' deleted' : ''}`;
    if (!isNews)
      return () => journal.record(to.part, `${words} again`, { ...event, isRepeat: true }, findCause());
    seen.add(metadata.uid);
    journal.record(to.part, words, event, findCause());
    return undefined;
  };
}

function expectNodeName(node: unknown): string {
  if (node instanceof Promise)
    throw new Mistake('api.bind needs a node, and got a promise.', 'Write await in front of pickNode.');
  const { name = Object(node).metadata?.name } = Object(node);
  if (typeof name === 'string') return name;
  throw new Mistake(
    `api.bind needs a node, and got ${JSON.stringify(node)}.`,
    "Pass the node that pickNode found, or { name: 'node-1' }.",
  );
}

function expectStatus(status: PodStatus | undefined): void {
  for (const field of ['phase', 'reason', 'podIP'] as const)
    if (typeof (status?.[field] ?? '') !== 'string')
      throw new Mistake(
        `The status needs a string as its ${field}.`,
        'If that value comes from an async function, write await in front of the call.',
      );
}
