/** Adds the driver's checks, limits and log to each stage of admission. */
import { isSame, type Pod } from '../cluster/objects.ts';
import { type Hooks, PodRegistry } from '../cluster/pod-registry.ts';
import { wrap } from '../driver/wrap.ts';
import { Status } from '../status.ts';
import type { Store } from '../store.ts';
import type { PodWrite } from './chapter-log.ts';
import { diffFields, type FieldChange, shortenPath } from './field-changes.ts';
import { causeIn, type Journal, senderOf } from './journal.ts';
import { noteFilledInFields } from './notes/filled-in.ts';
import { pickPodName } from './pod-name.ts';
import { callExport, FunctionMistake, type ReaderFiles, refusePromise } from './reader-files.ts';

const FILE = 'admission.ts';
const IN_MUTATE = { file: FILE, functionName: 'mutate' };
const WRITE_A_STATUS = "Write throw new Status('Forbidden', 'your message').";
/** Each keystroke runs everything again, so stay small. */
const PODS_MAX = 20;
const CHANGES_SHOWN = 4;

/** Creates a registry that calls the hooks in the reader's admission.ts, if that file runs. */
export const createRegistry = (store: Store, files: ReaderFiles, getJournal: () => Journal): PodRegistry =>
  new PodRegistry(store, {
    mutate(pod) {
      noteFilledInFields(pod, getJournal(), FILE);
      callHook(files, 'mutate', pod);
    },
    validate(pod) {
      const before = structuredClone(pod);
      noteFilledInFields(pod, getJournal(), FILE);
      callHook(files, 'validate', pod);
      if (!isSame(before, pod))
        getJournal().note(
          '`validate` only changed its own copy of the Pod. To change the stored Pod, use `mutate`.',
        );
    },
  });

function callHook(files: ReaderFiles, hook: keyof Hooks, pod: Pod): void {
  if (!files[FILE]) return;
  const result = callExport(files, FILE, hook, pod);
  refusePromise(hook, result);
  const isMeantAsAnswer =
    hook === 'mutate'
      ? result !== pod && Object(result).metadata
      : result === false || typeof result === 'string';
  if (isMeantAsAnswer || result instanceof Error)
    throw new FunctionMistake(
      hook,
      `The API server can't use what ${hook} returns.`,
      'To reject the Pod, throw a Status. To change it, set its fields in mutate.',
    );
}

export function logAdmission(registry: PodRegistry, journal: Journal): void {
  const { network, terminal } = journal;
  /** The Pod that's being admitted, as it was before `mutate`. */
  let sent: Pod;
  let request: PodWrite['request'];
  const nameOf = (pod: Pod): string =>
    pickPodName(pod.metadata.name, sent.metadata.name, Object(sent.metadata).generateName);

  /** Runs one stage. If it throws, the Pod is rejected. */
  function pass<Result>(at: keyof Hooks | 'server', pod: Pod, stage: () => Result): Result {
    try {
      return stage();
    } catch (thrown) {
      const error = explainThrown(at, thrown);
      const problem = isPlainError(error) ? `threw an Error instead of a Status: ${error.message}` : 'failed';
      const status = error instanceof Status ? error : new Status('InternalError', `${at} ${problem}`);
      if (isPlainError(error))
        Reflect.set(error, 'hint', `To reject a Pod, throw a Status. ${WRITE_A_STATUS}`);
      if (status !== error) network.fail(FILE, error);
      network.admission = { isRefused: true };
      const thrownAt = causeIn(FILE, error);
      const inHook = thrownAt.line ? thrownAt : { file: FILE, functionName: at };
      journal.reject(
        network.sender,
        { pod: nameOf(pod), request },
        at,
        status.message,
        at === 'server' ? network.place : inHook,
      );
      throw status;
    }
  }

  wrap(registry, {
    admitPod(next, pod, old) {
      request = old ? 'update' : 'create';
      return next(pod, old);
    },
    mutate(next, original) {
      sent = structuredClone(original);
      const pod = pass('mutate', sent, () => next(original));
      network.admission = { sent: structuredClone(pod) };
      const changes = diffFields(sent, pod);
      const event = { type: 'mutated', pod: nameOf(pod), by: senderOf(network.sender), changes } as const;
      const words = [...changes.slice(0, CHANGES_SHOWN).map(describeChange), '…'].slice(0, changes.length);
      if (changes.length > 0) journal.record('API server', words.join(', '), event, IN_MUTATE);
      return pod;
    },
    applyOwnRules(next, pod, old) {
      const cause = isSame(pod.status, sent.status) ? network.place : IN_MUTATE;
      if (pod.status && !isSame(pod.status, old?.status ?? {}))
        journal.record('API server', 'drops the status', { type: 'status-dropped', pod: nameOf(pod) }, cause);
      pass('server', pod, () => next(pod, old));
    },
    validate: (next, pod) => pass('validate', pod, () => next(pod)),
    insert: (next, pod) =>
      pass('server', pod, () => {
        const others = terminal.objects('Pod').filter(({ metadata }) => metadata.name !== pod.metadata.name);
        if (others.length < PODS_MAX) return next(pod);
        throw new Status('Forbidden', `the compact cluster only stores ${PODS_MAX} Pods`);
      }),
  });
}

/** Whether this is a `new Error(…)`, as opposed to a Status, a Mistake, or a bug such as a TypeError. */
const isPlainError = (error: unknown): error is Error => Object(error).constructor === Error;

/** Says, for example, `adds team=web` or `removes a container`. */
function describeChange({ path, value, was }: FieldChange): string {
  const verb = value === undefined ? 'removes' : was === undefined ? 'adds' : 'sets';
  if (path === 'spec.containers' && Array.isArray(value) && was) return 'reorders the containers';
  if (/ontainers\[\d+]$/.test(path)) return `${verb} a container`;
  const [field, shown] = [shortenPath(path), value === undefined ? was : value];
  return typeof shown === 'object' ? `${verb} ${field}` : `${verb} ${field}=${shown}`.replace(/\n.*/s, '…');
}

/** Explains a rejection that lacks a reason or a message, such as `throw 'no'`. Other errors stay as they are. */
function explainThrown(hook: string, thrown: unknown): unknown {
  if (thrown instanceof Status ? thrown.message : Object(thrown).stack !== undefined) return thrown;
  const mistake = new FunctionMistake(hook, 'A rejection needs a reason and a message.', WRITE_A_STATUS);
  // A Status has a stack, which points to its own line.
  return Object.assign(mistake, { stack: Object(thrown).stack ?? '' });
}
