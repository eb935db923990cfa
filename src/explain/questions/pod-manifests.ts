/** Finds the Pods that clients have built or sent, including those that the API server never decoded. */
import type { KubeObject } from '#engine';
import { nameOf, ofKind, type Run } from './run.ts';

export interface PodManifest {
  /** The Pod's `namespace/name`. If `isPrefix` is set, the name is only the Pod's `generateName`. */
  readonly pod: string;
  readonly isPrefix: boolean;
  /** The ID of the request that sent the manifest. Undefined if the entry is for kubectl building it. */
  readonly request: number | undefined;
}

/** Lists a manifest for each time that kubectl built a Pod, and for each POST of a Pod, in order. */
export function listPodManifests(run: Run): PodManifest[] {
  return ofKind(run.events, 'object.built', 'request.sent').flatMap(({ id, kind, data }) => {
    if (kind === 'object.built') {
      const object = data.object as Partial<KubeObject>;
      return object.kind === 'Pod' ? readManifest(object, findKubectlNamespace(run, id)) : [];
    }
    const namespace = data.method === 'POST' && /namespaces\/([^/]+)\/pods(?:\?|$)/.exec(data.path)?.[1];
    return namespace ? readManifest(data.body, namespace, data.request) : [];
  });
}

/** Returns the namespace of the last kubectl command before an event: its `-n`, or else its context's. */
function findKubectlNamespace(run: Run, id: number): string {
  const before = run.events.filter((event) => event.id < id);
  const [flags = ''] = ofKind(before, 'command.started').at(-1)?.data.line.split(' -- ') ?? [];
  const fromFlag = /\s(?:-n|--namespace)[ ='"]*([\w-]+)/.exec(flags)?.[1];
  return fromFlag ?? ofKind(before, 'kubeconfig.loaded').at(-1)?.data.namespace ?? 'default';
}

/** Returns a list with the object's manifest, or an empty list if the object has no name. */
function readManifest(object: unknown, namespace: string, request?: number): PodManifest[] {
  const { name, generateName } = (object as Partial<KubeObject> | undefined)?.metadata ?? {};
  if (!name && !generateName) return [];
  return [{ pod: `${namespace}/${name || generateName}`, isPrefix: !name, request }];
}

/** Chooses the Pod that a picture is about: its `subject` if that's one of `pods`, or else nginx or the first Pod. */
export const choosePod = (pods: readonly string[], subject: string): string | undefined =>
  [subject, 'default/nginx'].find((pod) => pods.includes(pod)) ??
  pods.find((pod) => nameOf(pod) === 'nginx') ??
  pods[0];
