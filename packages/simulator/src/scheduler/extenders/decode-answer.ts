/**
 * Decodes an extender's answer as Go does: field names ignore case, null is an empty value, and a wrong type
 * fails the call. Source: k8s.io/kube-scheduler/extender/v1/types.go, and encoding/json `Decoder`.
 */
import { DecodeError, decodeAs } from '../../api/go-json/go-decoder.ts';
import { jsonValueEnd, parseJson } from '../../api/go-json/json-text.ts';
import { ParseError } from '../../api/go-json/json-values.ts';
import { goStruct } from '../../api/go-types/go-struct.ts';
import { type GoType, goType } from '../../api/go-types/go-types.ts';
import type { ExtenderFilterResult, HostPriorityList } from './extender-v1.ts';

interface MetaVictims {
  readonly Pods?: readonly { readonly UID?: string }[];
  readonly NumPDBViolations?: number;
}

/** The decoded answer to each of an extender's verbs. Empty fields are left out. */
export interface Answers {
  readonly filterVerb: ExtenderFilterResult;
  readonly prioritizeVerb: readonly Partial<HostPriorityList[number]>[] | null;
  readonly preemptVerb: { readonly NodeNameToMetaVictims?: Readonly<Record<string, MetaVictims>> };
  readonly bindVerb: { readonly Error?: string };
}

export type Verb = keyof Answers;

const FAILED_NODES: GoType = { kind: 'map', name: 'v1.FailedNodesMap', value: goType('string') };
const META_VICTIMS = goStruct('v1.MetaVictims', {
  Pods: { kind: 'list', name: '[]*v1.MetaPod', item: goStruct('v1.MetaPod', { UID: 'string' }) },
  NumPDBViolations: 'int64',
});

const ANSWER_TYPES: Readonly<Record<Verb, GoType>> = {
  filterVerb: goStruct(
    'v1.ExtenderFilterResult',
    {
      Nodes: goStruct('v1.NodeList', { metadata: 'meta.ListMeta', items: '[]core.Node' }),
      NodeNames: '[]string',
      FailedNodes: FAILED_NODES,
      FailedAndUnresolvableNodes: FAILED_NODES,
      Error: 'string',
    },
    ['NodeNames'],
  ),
  prioritizeVerb: {
    kind: 'list',
    name: 'v1.HostPriorityList',
    item: goStruct('v1.HostPriority', { Host: 'string', Score: 'int64' }),
  },
  preemptVerb: goStruct('v1.ExtenderPreemptionResult', {
    NodeNameToMetaVictims: { kind: 'map', name: 'map[string]*v1.MetaVictims', value: META_VICTIMS },
  }),
  bindVerb: goStruct('v1.ExtenderBindingResult', { Error: 'string' }),
};

/** Decodes the first JSON value in `body`, and ignores the rest. Throws a DecodeError with Go's message. */
export function decodeAnswer<V extends Verb>(verb: V, body: string): Answers[V] {
  try {
    const value = parseJson(body.slice(0, jsonValueEnd(body, 0)));
    return decodeAs(ANSWER_TYPES[verb], value, { ignoresCase: true }).value as Answers[V];
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    if (error.at < body.length) throw new DecodeError(error.message);
    throw new DecodeError(body.trim() ? 'unexpected EOF' : 'EOF');
  }
}
