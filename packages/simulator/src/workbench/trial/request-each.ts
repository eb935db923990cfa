/**
 * Sends a request other than `create`, such as `delete`, for each object in a file. Each object is stored
 * first, bypassing the reader's admission rules.
 */
import type { ApiRequest } from '../../api/client/client.ts';
import { deepEqual, type KubeObject } from '../../api/object.ts';
import {
  isUnservedWebhook,
  prepareToSend,
  storeAsOld,
  type TrialContext,
  tryTemplate,
  withStoredName,
} from './attempt.ts';
import { storeDependents } from './deleted-with.ts';
import { scaleResources } from './gaps/pod-edits.ts';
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
  resize:
    'A resize doubles CPU and memory, unless the file has a second copy of the object with your values.',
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
  const changesObject = operation === 'update' || operation === 'resize';
  const fileHasUpdate = changesObject && groupCopies(manifests).some(({ length }) => length > 1);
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
    const original = changesObject ? copies[0] : (copies.at(-1) ?? copies[0]);
    const isThere = sender.wasCreatedByReader(original);
    const status = original.status ?? copies.find((copy) => copy.status)?.status;
    const { refusal, body } = await storeAsOld(trial, { ...original, status });
    if (!body) {
      sender.report(original, unsentReply(operation, `We couldn't store it first: ${refusal?.message}`));
      continue;
    }
    const manifest = withStoredName(original, body);
    if (operation === 'delete') await remove(trial, manifest, body, manifests);
    else if (operation !== 'update') await requestSubresource(trial, manifest, body, operation, copies[1]);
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
  sender.report(pod, await storeAndSend(sender, pod, 'update', options), workload);
}

const replicasOf = (object: KubeObject): number => Number(Object(object).spec?.replicas ?? 1);

async function requestSubresource(
  trial: TrialContext,
  manifest: Manifest,
  stored: KubeObject,
  operation: Exclude<Operation, 'update' | 'delete'>,
  edited: Manifest | undefined,
): Promise<void> {
  const { sender, options } = trial;
  const isWorkload = templateOf(stored) !== undefined;
  const target = isWorkload && operation !== 'scale' ? { ...manifest, object: buildPod(stored) } : manifest;
  const answer = await storeAndSend(sender, target, operation, options, resizeOf(stored, edited?.object));
  const id = sender.report(manifest, answer);
  if (isWorkload && operation === 'scale' && !answer.refusal)
    await tryTemplate(trial, manifest, id, stored, true);
}

/** Returns the containers' resources after a resize: those of the `edited` copy, or else twice the stored ones. */
function resizeOf(stored: KubeObject, edited: KubeObject | undefined): object {
  const { containers, initContainers } = podSpecOf(edited ?? stored) ?? {};
  // The edited copy hasn't been validated, so its lists may be anything.
  const resize = (list: unknown): object[] =>
    [list ?? []]
      .flat()
      .map(Object)
      .map(({ name, resources }) => ({
        name,
        resources: edited ? (resources ?? {}) : scaleResources(resources, ['cpu', 'memory'], 2),
      }));
  return {
    containers: resize(containers),
    ...(initContainers && { initContainers: resize(initContainers) }),
  };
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
  const answer = await storeAndSend(sender, manifest, 'delete', options);
  const id = sender.report(manifest, answer);
  if (answer.refusal) return;
  const who = asController(
    stored.kind === 'Namespace' ? 'namespace-controller' : 'generic-garbage-collector',
  );
  for (const dependent of dependents)
    sender.report(dependent, await storeAndSend(sender, dependent, 'delete', who), id);
}

/** Matches the errors that exec, attach and portforward get after admission has allowed them. */
const NOT_CONNECTED = /^(?:pod \S+ does not have a host assigned|Upgrade request required)$/;

/** Sends a request for an object. A placeholder, such as a workload's Pod, is stored first. */
async function storeAndSend(
  sender: Sender,
  manifest: Manifest,
  operation: Operation,
  who: Requester,
  resized: object = {},
): Promise<Reply> {
  const { refusal } = sender.findStored(manifest) ? {} : await sender.store(manifest, 'assumed');
  if (refusal)
    return unsentReply(operation, `We couldn't store its ${manifest.object.kind} first: ${refusal.message}`);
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
    resize: patch('strategic-merge', resized),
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
