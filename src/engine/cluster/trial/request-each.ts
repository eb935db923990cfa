/** Sends a request such as a deletion for each of a file's objects, which are stored first without asking the rules. */
import type { ApiRequest } from '../../api/client/client.ts';
import { deepEqual, type KubeObject } from '../../api/object.ts';
import { isUnservedWebhook, named, prepare, type Trial, tryTemplate } from './attempt.ts';
import { isFoundation } from './install-policies.ts';
import type { Manifest } from './manifest-file.ts';
import type { TrialRequest } from './send-options.ts';
import { type Reply, type Sender, unsent, type Who } from './sender.ts';
import { asController, podOf, podSpecOf, templateOf } from './workloads.ts';

type Operation = Exclude<TrialRequest, 'create'>;
type Copies = [Manifest, ...Manifest[]];

const notes: Partial<Record<Operation, string>> = {
  update: 'An update changes nothing, unless the file has a second copy of the object with your change.',
  scale: 'Each request asks for one more replica.',
  exec: 'Each request runs `sh` in the first container, with a terminal.',
  ephemeralcontainers: 'Each request adds a busybox container, as `kubectl debug` would.',
};

export async function requestEach(
  trial: Trial,
  manifests: readonly Manifest[],
  operation: Operation,
): Promise<void> {
  const { sender } = trial;
  const [first] = manifests;
  if (!first) return;
  sender.note(
    first,
    1,
    `We stored each object first, as if it were older than your rules. ${notes[operation] ?? ''}`.trim(),
  );
  // Deleting a namespace or a definition takes other objects with it, so those come last.
  const rank = (manifest: Manifest): number => Number(operation === 'delete' && isFoundation(manifest));
  for (const copies of copiesIn(manifests.toSorted((a, b) => rank(a) - rank(b)))) {
    if (!(await prepare(trial, copies[0]))) continue;
    for (const copy of copies.slice(1)) await trial.assumptions.provideFor(copy);
    const original = operation === 'update' ? copies[0] : (copies.at(-1) ?? copies[0]);
    const isThere = sender.isOwn(original);
    const { refusal, body = sender.stored(original) } = isThere
      ? {}
      : await sender.store(original, 'assumed');
    if (refusal || !body) {
      sender.report(original, unsent(operation, `We couldn't store it first: ${refusal?.message}`));
      continue;
    }
    const manifest = named(original, body);
    sender.adopt(manifest);
    if (operation !== 'update') await request(trial, manifest, body, operation);
    else await updateWith(trial, copies.length === 1 ? [manifest] : copies.slice(isThere ? 0 : 1), body);
    if (isUnservedWebhook(trial, manifest)) await sender.remove(manifest);
  }
}

function copiesIn(manifests: readonly Manifest[]): Copies[] {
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

async function updateWith(trial: Trial, copies: readonly Manifest[], stored: KubeObject): Promise<void> {
  const { sender, options } = trial;
  let before = stored;
  for (const manifest of copies) {
    const answer = await sender.write(manifest, 'update', options);
    const id = sender.report(manifest, answer);
    if (!answer.body) continue;
    sender.adopt(manifest);
    if (!deepEqual(templateOf(before), templateOf(answer.body)))
      await tryTemplate(trial, manifest, id, answer.body);
    before = answer.body;
  }
}

async function request(
  { sender, options }: Trial,
  manifest: Manifest,
  stored: KubeObject,
  operation: Exclude<Operation, 'update'>,
): Promise<void> {
  const sendToPod = async (pod: Manifest, who: Who): Promise<Reply> => {
    const { refusal } = await sender.store(pod, 'assumed');
    return refusal
      ? unsent(operation, `We couldn't store its Pod first: ${refusal.message}`)
      : send(sender, pod, operation, who);
  };
  const pod = templateOf(stored) && { ...manifest, object: podOf(stored) };
  const isForPod = operation !== 'delete' && operation !== 'scale';
  const answer = await (pod && isForPod
    ? sendToPod(pod, options)
    : send(sender, manifest, operation, options));
  const id = sender.report(manifest, answer);
  if (pod && operation === 'delete' && !answer.refusal)
    sender.report(pod, await sendToPod(pod, asController('generic-garbage-collector')), id);
}

/** A connection fails this way after admission has allowed it. */
const NOT_CONNECTED = /^(?:pod \S+ does not have a host assigned|Upgrade request required)$/;

async function send(
  sender: Sender,
  manifest: Manifest,
  operation: Exclude<Operation, 'update'>,
  who: Who,
): Promise<Reply> {
  const { object } = manifest;
  const { path, namespace } = sender.placeOf(manifest);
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
    delete: { method: 'DELETE' },
    scale: patch('merge', { replicas: Number(Object(object).spec?.replicas ?? 1) + 1 }),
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
  const target = operation === 'delete' ? path : `${path}/${operation}`;
  const answer = await sender.send(object, { ...requests[operation], path: target }, who, operation);
  if (answer.refusal?.reason === 'NotFound' && target !== path)
    return unsent(operation, `The kind ${object.kind} has no ${operation}.`);
  return NOT_CONNECTED.test(answer.refusal?.message ?? '') ? { ...answer, refusal: undefined } : answer;
}
