/** Reads the result for each object that kubectl tried to create. */
import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import { makesPods } from '../../manifest/workloads.ts';
import type { SentDocument } from '../story.ts';
import { answerTo, bodyOf, isRejected, type SentRequest } from './passage.ts';
import { definedOnly } from './pods.ts';
import type { RunIndex, StoredObject } from './run.ts';

export interface CreateAttempt extends SentDocument {
  readonly object: KubeObject;
  /**
   * The request to create the object. Unset if kubectl never sent one, or only updated an existing object.
   */
  readonly sent?: SentRequest;
  readonly stored?: StoredObject;
}

const creations = (run: RunIndex): SentRequest[] =>
  run.ofKind('request.sent').filter(({ actor, data }) => actor === 'kubectl' && data.method === 'POST');

/**
 * Returns the objects that kubectl sent, which is how we learn what a command such as `kubectl run` built.
 */
export const builtObjects = (run: RunIndex): KubeObject[] =>
  creations(run).map((sent) => bodyOf(sent) as KubeObject);

export function readAttempts(run: RunIndex, objects: readonly KubeObject[], stderr: string): CreateAttempt[] {
  const unclaimed = new Set(creations(run));
  const errors = stderr.split('\n');
  const storedBy = new Map(
    run.all().map((stored) => [run.causeOf(stored.first.put, 'request.sent'), stored]),
  );
  return objects.map((object) => {
    const { apiVersion = '', kind = '', metadata = {} } = object;
    const sent = [...unclaimed].find((each) => isSame(bodyOf(each), object));
    if (sent) unclaimed.delete(sent);
    const stored = sent && storedBy.get(sent);
    const unknown = errors.find((line) =>
      line.includes(`no matches for kind "${kind}" in version "${apiVersion}"`),
    );
    const message = sent
      ? (isRejected(run, sent) && answerTo(run, sent)?.data.message) || undefined
      : (unknown ?? clientError(run, object, errors));
    return definedOnly({
      apiVersion: String(apiVersion),
      kind: String(kind) || 'document',
      name: String(stored?.last.metadata.name ?? metadata.name ?? metadata.generateName ?? ''),
      namespace: stored?.last.metadata.namespace,
      outcome: message === undefined ? 'created' : unknown ? 'unknown' : 'rejected',
      message,
      makesPods: makesPods(object),
      object,
      sent,
      stored,
    });
  });
}

/** Whether a request's body is this object. Several objects of a manifest may have one name. */
const isSame = ({ apiVersion, kind, metadata }: Partial<KubeObject>, object: KubeObject): boolean =>
  apiVersion === object.apiVersion &&
  kind === object.kind &&
  mayShareNamespace(metadata, object.metadata) &&
  metadata?.name === object.metadata?.name &&
  metadata?.generateName === object.metadata?.generateName;

type Metadata = KubeObject['metadata'] | undefined;

/**
 * Whether two namespaces are equal, or either is unset. kubectl adds a missing namespace, and drops that of a
 * cluster-scoped object.
 */
const mayShareNamespace = (a: Metadata, b: Metadata): boolean =>
  !a?.namespace || !b?.namespace || a.namespace === b.namespace;

/**
 * Returns kubectl's own error for an object that it didn't send. Returns undefined if the object already
 * exists, as the namespace `default` does.
 */
function clientError(
  run: RunIndex,
  { kind, metadata }: KubeObject,
  errors: readonly string[],
): string | undefined {
  const isThis = (each: KubeObject): boolean =>
    each.kind === kind && each.metadata?.name === metadata.name && mayShareNamespace(each.metadata, metadata);
  if (metadata?.name && run.current().some(isThis)) return undefined;
  const clientErrors = errors.filter(
    (line) => line !== '' && !/^Error from server|^Warning|^ensure CRDs|no matches for/.test(line),
  );
  return (
    clientErrors.find((line) => line.includes(`"${metadata?.name}"`)) ??
    (clientErrors.slice(0, 4).join('\n') || "kubectl didn't send it.")
  );
}
