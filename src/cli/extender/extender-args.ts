/** Reads what kube-scheduler sends an extender. Source: k8s.io/kube-scheduler/extender/v1, `ExtenderArgs`. */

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

/**
 * Parses a request body, or throws a RequestError. Like Go, it ignores the case of the top-level field names.
 */
export function parseExtenderArgs(body: string): ParsedExtenderArgs {
  const fields = new Map(
    Object.entries(parseObject(body)).map(([name, value]) => [name.toLowerCase(), value]),
  );
  const [rawPod, nodeNames, list] = ['pod', 'nodenames', 'nodes'].map((name) => fields.get(name));
  if (!hasName(rawPod) || !isJsonObject(rawPod['spec']))
    throw new RequestError(400, 'The body needs a Pod with a name and a spec.');
  const pod = withTypeMeta<Pod>('Pod', rawPod);
  const items = isJsonObject(list) ? (list['items'] ?? []) : undefined;
  if (Array.isArray(items) && items.every(hasName)) {
    const nodes = items.map((item) => withTypeMeta<Node>('Node', item));
    return { pod, nodes, nodeNames: nodes.map(({ metadata }) => metadata.name ?? '') };
  }
  if (isStringList(nodeNames)) return { pod, nodeNames };
  throw new RequestError(400, 'The body needs NodeNames, or Nodes with a list of items.');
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
