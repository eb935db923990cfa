/** Repeats a write on the detailed engine, and says whether Kubernetes would refuse it or drop a field. */
import { type ApiResponse, Cluster, host } from '#engine';
import { isSame, type Pod } from '../../cluster/objects.ts';
import type { KubeObject } from '../../objects.ts';
import { isRecord } from '../field-changes.ts';
import { withoutEarlierWrites } from './earlier-writes.ts';
import { formatFields, withAdvice } from './left-out.ts';
import { listFields, type UnusualWrite, USED_FIELDS } from './used-fields.ts';

const PODS = '/api/v1/namespaces/default/pods';
const NODES = '/api/v1/nodes';
const SET_BY_SERVER = /^metadata\.(creationTimestamp|generation|uid)$/;
const UNCHECKED =
  "Couldn't check whether Kubernetes accepts this Pod or Node. Check your connection and run again.";

/** The unused fields that readers can read without a type error. */
const TYPED_FIELDS =
  /^(metadata\.annotations|spec\.(containers\[0]\.)?(nodeSelector|restartPolicy|tolerations|ports|resources|securityContext))$/;

/** Judges one command's writes. `words` is empty if there's nothing to say. */
export async function judgeWrites(writes: UnusualWrite[]): Promise<{ words: string; isRefused?: true }> {
  const { clusterCreated, note } = host;
  // Hide the referee's clusters from the page, which would show them as the reader's.
  Object.assign(host, { clusterCreated() {}, note() {} });
  try {
    const sentences: string[] = [];
    const refusals: string[] = [];
    for (const original of writes) {
      const { write, response } = await repeatWrite(original);
      // The engine's API server answers like this if it can't download one of its parts.
      if (Object(response.body).reason === 'InternalError') return { words: UNCHECKED };
      if (response.status >= 400) refusals.push(describeRefusal(write, response));
      else sentences.push(...describeFields(write, response));
    }
    if (refusals.length > 0) return { words: [...new Set(refusals)].join(' '), isRefused: true };
    return { words: [...new Set(sentences)].join(' ') };
  } catch {
    return { words: UNCHECKED };
  } finally {
    Object.assign(host, { clusterCreated, note });
  }
}

/** If the engine refuses the object as it was before the write, leaves out its parts until one is accepted. */
async function repeatWrite(original: UnusualWrite): Promise<{ write: UnusualWrite; response: ApiResponse }> {
  for (const parts of [[], ['status'], ['status', 'metadata'], ['status', 'metadata', 'spec']] as const) {
    const write = parts.reduce(withoutEarlierWrites, original);
    const response = await (write.after.kind === 'Node' ? repeatNodeWrite(write) : repeatPodWrite(write));
    if (response) return { write, response };
  }
  throw new Error('The engine refuses a plain object.');
}

/** Returns undefined if the engine refuses the old Node. */
async function repeatNodeWrite({ before, after, paths }: UnusualWrite): Promise<ApiResponse | undefined> {
  const cluster = new Cluster({ nodes: [] });
  const send = (method: 'POST' | 'PUT', path: string, node: KubeObject) =>
    cluster.request({ method, path, body: { ...node, metadata: portableMetadataOf(node) } });
  if (!before) return send('POST', NODES, after);
  if ((await send('POST', NODES, before)).status >= 400) return undefined;
  const subresource = isStatusWrite(paths) ? '/status' : '';
  return send('PUT', `${NODES}/${after.metadata.name}${subresource}`, after);
}

/** Returns undefined if the engine refuses the old Pod. */
async function repeatPodWrite({
  before,
  after,
  sent,
  paths,
}: UnusualWrite): Promise<ApiResponse | undefined> {
  const cluster = new Cluster({ nodes: [] });
  const create = (body: unknown) => cluster.request({ method: 'POST', path: PODS, body });
  if (!before) return create(sent);
  const created = await create({ ...before, metadata: portableMetadataOf(before), status: {} });
  if (created.status >= 400) return undefined;

  // Send patches, because a PUT would remove the defaults that the engine has added.
  const patch = (subresource: string, body: object, query = {}) =>
    cluster.request({
      method: 'PATCH',
      path: `${PODS}/${after.metadata.name}${subresource}`,
      headers: { 'content-type': 'application/strategic-merge-patch+json' },
      query,
      body,
    });
  if (isStatusWrite(paths)) {
    const old = await patch('/status', { status: portableStatusOf(before) }, { dryRun: 'All' });
    return old.status >= 400 ? undefined : patch('/status', { status: portableStatusOf(after) });
  }
  const pod = after as Pod;
  const containers = pod.spec.containers.map(({ name, image }) => ({ name, image }));
  const spec = { containers, tolerations: pod.spec.tolerations ?? [] };
  return patch('', { ...pod, metadata: portableMetadataOf(pod), spec, status: {} });
}

const isStatusWrite = (paths: string[]): boolean => paths.every((path) => path.startsWith('status'));

/** Leaves out `restarts`, which only our Pods have. */
function portableStatusOf({ status }: KubeObject): unknown {
  if (!isRecord(status)) return status;
  const { restarts: _restarts, ...portable } = status as NonNullable<Pod['status']>;
  return portable;
}

/** Leaves out the fields that each API server assigns by itself. */
function portableMetadataOf(object: KubeObject): object {
  const { uid: _uid, resourceVersion: _version, ...metadata } = object.metadata;
  return metadata;
}

function describeRefusal({ paths }: UnusualWrite, { status, body }: ApiResponse): string {
  // A 403 depends on the cluster's other objects, such as its ServiceAccounts.
  const who = status === 403 ? 'A new Kubernetes cluster' : 'Kubernetes';
  const reason = shortenRefusal(Object(body).message);
  const advice = /metadata|spec|status/.test(reason) ? '' : ` Check ${formatFields(paths)}.`;
  return `${who} would refuse this: \`${reason}\`.${advice}`;
}

function describeFields({ after, paths }: UnusualWrite, { headers, body }: ApiResponse): string[] {
  const unknown = [headers['warning'] ?? []]
    .flat()
    .flatMap((text) => /unknown field \\"(.*)\\"/.exec(text)?.[1] ?? []);
  const [ours, theirs] = [new Map(listFields(after)), new Map(listFields(body))];
  const unused = paths.filter(
    (path) => ours.has(path) && !USED_FIELDS[after.kind]?.has(path) && !unknown.includes(path),
  );
  const isReplaced = (path: string): boolean =>
    SET_BY_SERVER.test(path) && theirs.get(path) !== ours.get(path);
  const dropped = unused.filter(
    (path) => (!theirs.has(path) || isReplaced(path)) && !isEmpty(ours.get(path)),
  );
  const typed = unused.filter((path) => TYPED_FIELDS.test(path) && !dropped.includes(path));
  const ignored = unused.filter((path) => !dropped.includes(path) && !typed.includes(path));
  return [
    ...unknown.map((path) => `A ${after.kind} has no field \`${path}\`, so Kubernetes wouldn't store it.`),
    dropped[0] && `Kubernetes wouldn't store ${formatFields(dropped)}.`,
    ignored[0] &&
      withAdvice(`Kubernetes uses ${formatFields(ignored)}, but the compact cluster doesn't.`, ignored),
    typed[0] && withAdvice(`Here, it's up to your files to act on ${formatFields(typed)}.`, typed),
  ].flatMap((sentence) => sentence || []);
}

/** Kubernetes omits empty values, which doesn't change their meaning. */
const isEmpty = (value: unknown): boolean => !value || isSame(value, {});

/** Leaves out the introduction, the examples and long values. */
const shortenRefusal = (message: string): string =>
  message
    .replace(/^.*?(is invalid|cannot be handled as a \w+): | \((e\.g\.|regex used).*?'\)|`|\n.*/gs, '')
    .replace(/"(?:[^"\\]|\\.)*"/g, (text) => (text.length > 80 ? '"…"' : text))
    .replace(/(?<start>.{400}).+/, '$<start>…');
