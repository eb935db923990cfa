/**
 * `kubectl wait`. `kubectl delete` also uses this code to wait until objects are gone. Waits use simulated
 * time.
 * Source: k8s.io/kubectl/pkg/cmd/wait.
 */

import { goText } from '../../api/encoding/go-values.ts';
import type { KubeObject } from '../../api/object.ts';
import { describePendingDeletion } from '../../api/pending-deletion.ts';
import { ifFound, isNotFound, notFound, StatusError } from '../../api/status.ts';
import { millis } from '../../sim/time.ts';
import { type FlagSpecs, quote } from '../command-line/flags.ts';
import { outputFlags } from '../command-line/global-flags.ts';
import { CommandError } from '../errors/errors.ts';
import { createWaitDeadline, type WaitDeadline } from '../errors/wait-limit.ts';
import { JsonPath, normalizeJsonPath } from '../printers/jsonpath.ts';
import { loadPrinter } from '../printers/output.ts';
import {
  checkLocal,
  fileFlags,
  hasFileFlags,
  missingResourceError,
  namespaceOf,
  readFileTargets,
  readTarget,
  selectionFlags,
} from '../resource/builder.ts';
import { forEachCollectingErrors } from '../resource/for-each.ts';
import { watchObject } from '../resource/informer.ts';
import { type ResourceTarget, type ResourceType, resourcePath } from '../resource/resources.ts';
import { resolveTargets } from '../resource/targets.ts';
import type { Session } from '../session.ts';
import { sendGet } from './requests.ts';
import { printResult } from './result-lines.ts';
import { withoutFlags } from './shared-flags.ts';

export const waitFlags: FlagSpecs = {
  ...outputFlags,
  ...withoutFlags(fileFlags, 'kustomize'),
  recursive: { kind: 'bool', short: 'R', initial: 'true' },
  ...selectionFlags,
  for: { kind: 'strings' },
  local: { kind: 'bool' },
  timeout: { kind: 'duration', initial: '30s' },
};

const CREATE_POLL_MICROS = millis(500);

/** The object to wait for. If `uid` is set, another object with the same name doesn't count. */
export interface Subject {
  readonly type: ResourceType;
  readonly name: string;
  /** Empty for a cluster-scoped object. */
  readonly namespace: string;
  readonly uid?: string;
}

/** Tests whether an object meets a `--for` condition. Throws a CommandError if it can't tell. */
type Condition = (object: KubeObject) => boolean;

export async function wait(session: Session): Promise<void> {
  const { flags } = session;
  const forValues = flags.changed('for') && !flags.all('for').length ? [''] : flags.all('for');
  const conditions = forValues.map(parseCondition);
  if (conditions.length === 0) throw new CommandError('unrecognized condition: []');
  const deletes = conditions.includes('delete');
  const printer = await loadPrinter(session, { sorted: true });
  if (flags.args.length === 0 && !hasFileFlags(session)) throw missingResourceError(session);
  if (flags.on('local')) checkLocal(session, flags.args);
  const errors: Error[] = [];
  const targets = hasFileFlags(session)
    ? await readFileTargets(session, flags.args, errors)
    : await resolveTargets(session, flags.args);
  // With a timeout of zero, kubectl only checks once.
  const deadline =
    flags.micros('timeout') === 0 ? undefined : createWaitDeadline(session, flags.micros('timeout'));
  if (conditions.includes('create')) await waitUntilCreated(session, targets, deadline);
  let visited = 0;
  await forEachCollectingErrors(
    visit(session, targets, errors, deletes),
    errors,
    async ({ object, type }) => {
      visited++;
      const { name = '', namespace = '', uid } = object.metadata;
      const subject = { type, name, namespace, ...(uid && { uid }) };
      let met = object;
      for (const [at, condition] of conditions.entries()) {
        if (condition === 'delete') await waitUntilGone(session, subject, deadline);
        else if (condition !== 'create')
          met = await waitUntilMet(session, subject, condition, forValues[at] as string, deadline);
        printResult(session, printer, met, 'condition met');
      }
    },
  );
  if (visited === 0 && !deletes) throw new CommandError('no matching resources found');
}

/** Reads each of the objects that the command names. */
async function* visit(
  session: Session,
  targets: readonly ResourceTarget[],
  errors: Error[],
  mayBeGone: boolean,
) {
  for (const target of targets) {
    try {
      for (const object of await readTarget(session, target, namespaceOf(target)))
        yield { type: target.type, object };
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      if (!(mayBeGone && error.status.code === 404)) errors.push(error);
    }
  }
}

function parseCondition(text: string): Condition | 'delete' | 'create' {
  const lower = text.toLowerCase();
  if (lower === 'delete' || lower === 'create') return lower;
  if (text.startsWith('condition=')) {
    const [type = '', status = 'true'] = text.slice('condition='.length).split(/=(.*)/s);
    return (object) => conditionStatus(object, type)?.toLowerCase() === status.toLowerCase();
  }
  if (text.startsWith('jsonpath=')) return jsonPathCondition(text.slice('jsonpath='.length));
  throw new CommandError(`unrecognized condition: ${quote(text)}`);
}

/**
 * Returns a condition's status, or undefined if the condition is missing or describes an older generation.
 */
function conditionStatus(object: KubeObject, type: string): string | undefined {
  const { status } = object as {
    status?: {
      observedGeneration?: number;
      conditions?: { type: string; status: string; observedGeneration?: number }[];
    };
  };
  const match = status?.conditions?.find((condition) => condition.type.toLowerCase() === type.toLowerCase());
  const { generation } = object.metadata;
  const observed = match?.observedGeneration ?? status?.observedGeneration;
  if (observed !== undefined && generation !== undefined && observed < generation) return undefined;
  return match?.status;
}

function jsonPathCondition(input: string): Condition {
  const [expression = '', expected, ...more] = splitAtEquals(input);
  if (more.length > 0) {
    throw new CommandError(
      "jsonpath wait format must be --for=jsonpath='{.status.readyReplicas}'=3 or --for=jsonpath='{.status.readyReplicas}'",
    );
  }
  if (expression === '') throw new CommandError('jsonpath expression cannot be empty');
  const template = normalizeJsonPath(expression);
  if (expected !== undefined && /^['"]*$/.test(expected)) {
    throw new CommandError(
      "jsonpath wait has to have a value after equal sign, like --for=jsonpath='{.status.readyReplicas}'=3",
    );
  }
  const path = new JsonPath(template, { allowMissingKeys: true });
  return (object) => {
    const results = path.find(object);
    if (results.length > 1) throw new CommandError('given jsonpath expression matches more than one list');
    const [value, ...others] = results[0] ?? [];
    if (value === undefined) return false;
    if (others.length > 0) throw new CommandError('given jsonpath expression matches more than one value');
    if (expected === undefined) return true;
    if (typeof value === 'object' && value !== null) {
      throw new CommandError('jsonpath leads to a nested object or list which is not supported');
    }
    return goText(value).trim() === expected.trim().replace(/^['"]+|['"]+$/g, '');
  };
}

/** Splits `EXPRESSION=VALUE` at a single `=`. A `==` is part of a JSONPath filter, and doesn't split. */
const splitAtEquals = (input: string): string[] => input.split(/(?<=(?:^|[^=])(?:==)*)=(?!=)/);

async function waitUntilCreated(
  session: Session,
  targets: readonly ResourceTarget[],
  deadline?: WaitDeadline,
) {
  const { sim } = session.environment;
  for (;;) {
    try {
      let count = 0;
      for (const target of targets) count += (await readTarget(session, target, namespaceOf(target))).length;
      if (count > 0) return;
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
    const timedOut = 'timed out waiting for the condition';
    if (deadline === undefined) throw new CommandError(timedOut);
    if (sim.now + CREATE_POLL_MICROS >= deadline.until)
      throw deadline.timeoutError(
        `${targets.map(({ type, name }) => `${type.plural}/${name}`).join(', ')} doesn't exist yet`,
        timedOut,
      );
    await sim.sleep(CREATE_POLL_MICROS);
  }
}

async function waitUntilMet(
  session: Session,
  subject: Subject,
  condition: Condition,
  goal: string,
  deadline?: WaitDeadline,
) {
  if (deadline === undefined) {
    const now = await read(session, subject);
    if (condition(now)) return now;
    throw new CommandError(`condition not met for ${formatSubject(subject)}`);
  }
  let exists = false;
  const isMet = (change: string, now: KubeObject): boolean => {
    if (change === 'BOOKMARK' && !exists)
      throw notFound({ group: subject.type.group, resource: subject.type.plural }, subject.name);
    exists = true;
    return ['ADDED', 'MODIFIED'].includes(change) && condition(now);
  };
  return watchUntil(session, subject, deadline, isMet, goal, () => "doesn't meet the condition");
}

/** Waits until the object is deleted, or replaced by a new one with the same name. */
export async function waitUntilGone(
  session: Session,
  subject: Subject,
  deadline?: WaitDeadline,
): Promise<void> {
  const isOther = (now: KubeObject): boolean => subject.uid !== undefined && now.metadata.uid !== subject.uid;
  const current = await ifFound(read(session, subject));
  if (!current || isOther(current)) return;
  if (deadline === undefined) throw new CommandError(`condition not met for ${formatSubject(subject)}`);
  let seen: KubeObject | undefined;
  const isGone = (change: string, now: KubeObject): boolean => {
    // The bookmark follows the initial events. If they didn't include the object, it was already gone.
    if (change === 'BOOKMARK') return !seen;
    seen = now;
    return change === 'DELETED' || isOther(now);
  };
  const state = () => describePendingDeletion(seen ?? current, session.environment.sim.now);
  await watchUntil(session, subject, deadline, isGone, 'delete', state);
}

/** Watches one object until `done` returns true. Throws at the deadline. `goal` is the value of `--for`. */
async function watchUntil(
  session: Session,
  subject: Subject,
  deadline: WaitDeadline,
  done: (change: string, object: KubeObject) => boolean,
  goal: string,
  state: () => string,
): Promise<KubeObject> {
  const { explain } = session.environment;
  const path = resourcePath({ type: subject.type }, subject.namespace);
  const informed = { path, name: subject.name, goType: '*unstructured.Unstructured' } as const;
  for await (const { type, object } of watchObject(session, informed, deadline.until))
    if (done(type, object)) return object;
  const why = await explain?.(subject.type.plural, subject.namespace, subject.name, goal);
  const more = why ? `\n${why}` : '';
  throw deadline.timeoutError(
    `${formatSubject(subject)} ${state()}`,
    `timed out waiting for the condition on ${formatSubject(subject)}${more}`,
  );
}

const formatSubject = ({ type, name }: Subject): string => `${type.plural}/${name}`;

const read = (session: Session, subject: Subject): Promise<KubeObject> =>
  sendGet(session, resourcePath(subject, subject.namespace), { client: 'dynamic' });
