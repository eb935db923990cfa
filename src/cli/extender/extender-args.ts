/**
 * Reads what kube-scheduler sends an extender. Source: k8s.io/kube-scheduler/extender/v1, `ExtenderArgs` and
 * `ExtenderPreemptionArgs`.
 */

import { deepFreeze, isJsonObject } from '@one-pod/simulator/api/object.ts';
import type { Node, Pod } from '#engine';
import { RequestError } from '../server/body.ts';
import { isStringList, type JsonObject, parseObject } from '../service/json.ts';

export interface ParsedExtenderArgs {
  readonly pod: Pod;
  readonly nodeNames: readonly string[];
  /** The full Node objects. They're only sent if the extender isn't configured as `nodeCacheCapable`. */
  readonly nodes?: readonly Node[];
}

/** The Pods that kube-scheduler would evict from one node. */
export interface MetaVictims {
  readonly Pods: readonly { readonly UID: string }[];
  readonly NumPDBViolations: unknown;
}

export interface ParsedPreemptionArgs extends ParsedExtenderArgs {
  /** The victims, by node name. */
  readonly victims: ReadonlyMap<string, MetaVictims>;
}

/** Parses the body of a `filter` or `prioritize` request, or throws a RequestError. */
export function parseExtenderArgs(body: string): ParsedExtenderArgs {
  const { pod, fields } = parseBody(body);
  const [nodeNames, list] = [fields.get('nodenames'), fields.get('nodes')];
  const items = isJsonObject(list) ? (list['items'] ?? []) : undefined;
  if (Array.isArray(items) && items.every(hasName)) {
    const nodes = items.map((item) => withTypeMeta<Node>('Node', item));
    return { pod, nodes, nodeNames: nodes.map(({ metadata }) => metadata.name ?? '') };
  }
  if (isStringList(nodeNames)) return { pod, nodeNames };
  throw new RequestError(400, 'The body needs NodeNames, or Nodes with a list of items.');
}

/** Parses the body of a `preempt` request, or throws a RequestError. */
export function parsePreemptionArgs(body: string): ParsedPreemptionArgs {
  const { pod, fields } = parseBody(body);
  const byNode = fields.get('nodenametometavictims') ?? fields.get('nodenametovictims');
  if (!isJsonObject(byNode))
    throw new RequestError(400, 'The body needs NodeNameToMetaVictims or NodeNameToVictims.');
  const victims = new Map(Object.entries(byNode).map(([node, each]) => [node, parseVictims(each)]));
  return { pod, nodeNames: [...victims.keys()], victims };
}

function parseVictims(value: unknown): MetaVictims {
  const { Pods, NumPDBViolations } = isJsonObject(value) ? value : {};
  // Unless the extender is `nodeCacheCapable`, each victim is a whole Pod.
  const uids = Array.isArray(Pods) && Pods.map((each) => each?.UID ?? each?.metadata?.uid);
  if (!isStringList(uids)) throw new RequestError(400, "Each node's victims need a list of Pods with UIDs.");
  return { Pods: uids.map((UID) => ({ UID })), NumPDBViolations };
}

/** Returns the request's Pod, and its top-level fields by their lowercase names, because Go ignores their case. */
function parseBody(body: string): { pod: Pod; fields: ReadonlyMap<string, unknown> } {
  const fields = new Map(
    Object.entries(parseObject(body)).map(([name, value]) => [name.toLowerCase(), value]),
  );
  const pod = fields.get('pod');
  if (!hasName(pod) || !isJsonObject(pod['spec']))
    throw new RequestError(400, 'The body needs a Pod with a name and a spec.');
  return { pod: withTypeMeta<Pod>('Pod', pod), fields };
}

const hasName = (value: unknown): value is JsonObject =>
  isJsonObject(value) && isJsonObject(value['metadata']) && typeof value['metadata']['name'] === 'string';

/** Adds `kind` and `apiVersion`, which the scheduler leaves out, and freezes the object. */
function withTypeMeta<T>(kind: string, object: JsonObject): T {
  try {
    return deepFreeze({ kind, apiVersion: 'v1', ...object }) as T;
  } catch {
    throw new RequestError(400, `The ${kind} is nested too deeply.`);
  }
}
