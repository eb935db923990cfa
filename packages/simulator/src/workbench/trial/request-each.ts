/**
 * Sends a request other than `create`, such as `delete`, for each object in a file. Each object is stored
 * first, bypassing the reader's admission rules.
 */
import type { ApiRequest } from '../../api/client/client.ts';
import { deepEqual, type KubeObject } from '../../api/object.ts';
import {
  isUnservedWebhook,
  prepareToSend,
  type TrialContext,
  tryTemplate,
  withStoredName,
} from './attempt.ts';
import { storeDependents } from './deleted-with.ts';
import { isNamespaceOrCrd } from './install-policies.ts';
import type { Manifest } from './manifest-file.ts';
import { coversPodUpdates } from './matched-requests.ts';
import { resourceRulesOf, rulesOf } from './rules.ts';
import type { TrialRequest } from './send-options.ts';
import { type Reply, type Requester, type Sender, unsentReply } from './sender.ts';
import { asController, buildPod, podSpecOf, templateOf } from './workloads.ts';

type Operation = Exclude<TrialRequest, 'create'>;
type Copies = [Manifest, ...Manifest[]];

const notes: Partial<Record<Operation, string>> = {
  update: 'An update changes nothing, unless the file has a second copy of the object with your change.',
  scale: 'Each request asks for one more replica.',
  exec: 'Each request runs `sh` in the first container, with a terminal.',
  ephemeralcontainers: 'Each request adds a busybox container, as `kubectl debug` would.',
};

export async function requestEach(
  trial: TrialContext,
  manifests: readonly Manifest[],
  operation: Operation,
): Promise<void> {
  const { sender } = trial;
  const [first] = manifests;
  if (!first) return;
  // Make the note prominent if we made up the request's content, because that can decide the answer.
  const fileHasUpdate = operation === 'update' && groupCopies(manifests).some(({ length }) => length > 1);
  sender.note(
    first,
    1,
    `We stored each object first, as if it were older than your rules. ${notes[operation] ?? ''}`.trim(),
    notes[operation] && !fileHasUpdate ? 'note' : 'aside',
  );
  // Deleting a namespace or a CRD deletes other objects too, so those come last.
  const rank = (manifest: Manifest): number => Number(operation === 'delete' && isNamespaceOrCrd(manifest));
  for (const copies of groupCopies(manifests.toSorted((a, b) => rank(a) - rank(b)))) {
    if (!(await prepareToSend(trial, copies[0]))) continue;
    for (const copy of copies.slice(1)) await trial.assumptions.createPrerequisites(copy);
    const original = operation === 'update' ? copies[0] : (copies.at(-1) ?? copies[0]);
    const isThere = sender.wasCreatedByReader(original);
    const { refusal, body = sender.findStored(original) } = isThere
      ? {}
      : await sender.store(sender.asApplied(original), 'assumed');
    if (refusal || !body) {
      sender.report(original, unsentReply(operation, `We couldn't store it first: ${refusal?.message}`));
      continue;
    }
    const manifest = withStoredName(original, body);
    sender.recordApplied(sender.asApplied(manifest));
    const status = manifest.status ?? copies.find((copy) => copy.status)?.status;
    if (await sender.storeStatus({ ...manifest, status })) trial.guesses.recordSuppliedStatus(body);
    if (operation === 'delete') await remove(trial, manifest, body, manifests);
    else if (operation !== 'update') await requestSubresource(trial, manifest, body, operation);
    else await updateWith(trial, copies.length === 1 ? [manifest] : copies.slice(isThere ? 0 : 1), body);
    if (isUnservedWebhook(trial, manifest)) await sender.remove(manifest);
  }
}

function groupCopies(manifests: readonly Manifest[]): Copies[] {
  const copies = new Map<unknown, Copies>();
  for (const manifest of manifests) {
    const { apiVersion, kind, metadata } = manifest.object;
    const key = metadata.name
      ? `${apiVersion} ${kind} ${metadata.namespace || 'default'}/${metadata.name}`
      : manifest;
    copies.set(key, [...(copies.get(key) ?? []), manifest] as Copies);
  }
  return [...copies.values()];
}

async function updateWith(
  trial: TrialContext,
  copies: readonly Manifest[],
  stored: KubeObject,
): Promise<void> {
  const { sender, options } = trial;
  let before = stored;
  for (const manifest of copies) {
    const applied = sender.asApplied(manifest);
    const answer = await sender.write(applied, 'update', options);
    const id = sender.report(manifest, answer);
    if (manifest === copies[0]) await updatePod(trial, manifest, id, stored);
    if (!answer.body) continue;
    sender.recordApplied(applied);
    const hasNewTemplate = !deepEqual(templateOf(before), templateOf(answer.body));
    if (hasNewTemplate || (templateOf(before) && replicasOf(answer.body) > replicasOf(before)))
      await tryTemplate(trial, manifest, id, answer.body, !hasNewTemplate);
    before = answer.body;
  }
}

/**
 * Sends an empty update for one of a workload's existing Pods, if any rule matches Pod updates.
 * @param workload the ID of the workload's `manifest.tried` event
 */
async function updatePod(
  { sender, options }: TrialContext,
  manifest: Manifest,
  workload: number,
  stored: KubeObject,
): Promise<void> {
  if (!templateOf(stored) || !resourceRulesOf(rulesOf(sender.parts)).some(coversPodUpdates)) return;
  const pod = { ...manifest, object: buildPod(stored) };
  const { refusal } = sender.findStored(pod) ? {} : await sender.store(pod, 'assumed');
  const answer = refusal
    ? unsentReply('update', `We couldn't store its Pod first: ${refusal.message}`)
    : await send(sender, pod, 'update', options);
  sender.report(pod, answer, workload);
}

const replicasOf = (object: KubeObject): number => Number(Object(object).spec?.replicas ?? 1);

async function requestSubresource(
  trial: TrialContext,
  manifest: Manifest,
  stored: KubeObject,
  operation: Exclude<Operation, 'update' | 'delete'>,
): Promise<void> {
  const { sender, options } = trial;
  const isWorkload = templateOf(stored) !== undefined;
  const target = isWorkload && operation !== 'scale' ? { ...manifest, object: buildPod(stored) } : manifest;
  const { refusal } = target === manifest ? {} : await sender.store(target, 'assumed');
  const answer = refusal
    ? unsentReply(operation, `We couldn't store its Pod first: ${refusal.message}`)
    : await send(sender, target, operation, options);
  const id = sender.report(manifest, answer);
  if (isWorkload && operation === 'scale' && !answer.refusal)
    await tryTemplate(trial, manifest, id, stored, true);
}

/** Deletes the object, and then what the garbage collector or the namespace controller would delete with it. */
async function remove(
  trial: TrialContext,
  manifest: Manifest,
  stored: KubeObject,
  manifests: readonly Manifest[],
): Promise<void> {
  const { sender, options } = trial;
  // Store the dependents first, because a terminating namespace accepts no new objects.
  const dependents = await storeDependents(trial, manifest, stored, manifests);
  const answer = await send(sender, manifest, 'delete', options);
  const id = sender.report(manifest, answer);
  if (answer.refusal) return;
  const who = asController(
    stored.kind === 'Namespace' ? 'namespace-controller' : 'generic-garbage-collector',
  );
  for (const { dependent, refusal } of dependents) {
    const reply = refusal
      ? unsentReply('delete', `We couldn't store its ${dependent.object.kind} first: ${refusal.message}`)
      : await send(sender, dependent, 'delete', who);
    sender.report(dependent, reply, id);
  }
}

/** Matches the errors that exec, attach and portforward get after admission has allowed them. */
const NOT_CONNECTED = /^(?:pod \S+ does not have a host assigned|Upgrade request required)$/;

async function send(
  sender: Sender,
  manifest: Manifest,
  operation: Operation,
  who: Requester,
): Promise<Reply> {
  const { object } = manifest;
  const { path, namespace } = sender.locate(manifest);
  const container = podSpecOf(object)?.containers?.[0]?.name ?? '';
  const terminal = { container, stdin: 'true', stdout: 'true', tty: 'true' };
  const connect = (query: Record<string, string>) =>
    ({ method: 'POST', query, cannotUpgrade: true }) as const;
  const patch = (format: string, spec: object) =>
    ({
      method: 'PATCH',
      headers: { 'content-type': `application/${format}-patch+json` },
      body: { spec },
    }) as const;
  const requests: Record<typeof operation, Omit<ApiRequest, 'path'>> = {
    delete: { method: 'DELETE', body: { propagationPolicy: 'Background' } },
    update: patch('merge', {}),
    scale: patch('merge', { replicas: replicasOf(object) + 1 }),
    exec: connect({ ...terminal, command: 'sh' }),
    attach: connect(terminal),
    portforward: connect({}),
    ephemeralcontainers: patch('strategic-merge', {
      ephemeralContainers: [{ name: 'debugger', image: 'busybox' }],
    }),
    eviction: {
      method: 'POST',
      body: {
        apiVersion: 'policy/v1',
        kind: 'Eviction',
        metadata: { name: object.metadata.name, namespace },
      },
    },
  };
  const target = operation === 'delete' || operation === 'update' ? path : `${path}/${operation}`;
  const answer = await sender.send(object, { ...requests[operation], path: target }, who, operation);
  if (answer.refusal?.reason === 'NotFound' && target !== path)
    return unsentReply(operation, `The kind ${object.kind} has no ${operation}.`);
  return NOT_CONNECTED.test(answer.refusal?.message ?? '') ? { ...answer, refusal: undefined } : answer;
}
