/**
 * What a call costs at run time, in cel-go's units. Reading one character of a string costs 0.1.
 * Source: interpreter/runtimecost.go, ext/lists.go, ext/sets.go of cel-go 0.26.0 and
 * k8s.io/apiserver/pkg/cel/library/cost.go, 1.36.4.
 */
import { utf8 } from '../api/encoding/utf8.ts';
import { CelMap, type CelValue, Opaque, Optional, sizeOf } from './values.ts';

/** The cost at which an evaluation is canceled. Source: k8s.io/apiserver/pkg/apis/cel/config.go. */
export const PER_CALL_LIMIT = 1_000_000;

export const LIST_COST = 10;
export const MAP_COST = 30;
export const STRUCT_COST = 40;

export const TRAVERSAL_COST_FACTOR = 0.1;
export const REGEX_COST_FACTOR = 0.25;

/** The IDs of the overloads that compare two values, which stop at the end of the shorter value. */
export const COMPARISON_OVERLOADS = /^((not_)?equals|(less|greater)(_equals)?_(string|bytes))$/;

/** A library value, such as an IP address, that declares its own size for cost calculations. */
export interface Sized {
  readonly costSize: number;
}

/** The cost of one call. `id` is the overload's ID, or '' if the checker found several overloads. */
export function callCost(name: string, id: string, args: readonly CelValue[], result: CelValue): number {
  const [first = null, second = null] = args;
  return (
    overloadCost(id, first, second, result) ??
    kubernetesCost(name, id, args, result) ??
    standardCost(id, first, second)
  );
}

function overloadCost(id: string, first: CelValue, second: CelValue, result: CelValue): number | undefined {
  if (/^list_.+_sort$/.test(id)) return pairwiseComparisonCost(first);
  if (id.endsWith('_sortByAssociatedKeys')) return pairwiseComparisonCost(second);
  switch (id) {
    case 'list_slice':
    case 'lists_range':
    case 'list_reverse':
      return size(result) + 1 + LIST_COST;
    case 'list_flatten':
      return size(first) + 1 + LIST_COST;
    case 'list_flatten_int':
      return size(first) * Number(second) + 1 + LIST_COST;
    case 'list_distinct':
      return pairwiseComparisonCost(first);
    case 'list_sets_contains_list':
    case 'list_sets_intersects_list':
      return 1 + size(first) * size(second);
    case 'list_sets_equivalent_list':
      return 1 + 2 * size(first) * size(second);
    default:
      return undefined;
  }
}

/** The cost of a Kubernetes function, which mostly depends on its name and not on the overload. */
function kubernetesCost(
  name: string,
  id: string,
  args: readonly CelValue[],
  result: CelValue,
): number | undefined {
  const [first = null, second = null] = args;
  switch (name) {
    case 'check':
      return 350_000;
    case 'fieldSelector':
    case 'labelSelector':
      return selectorCost(size(second));
    case 'isSorted':
    case 'sum':
    case 'max':
    case 'min':
    case 'indexOf':
    case 'lastIndexOf':
      return traversalCost(first);
    case 'replace':
    case 'split':
    case 'ip.isCanonical':
      return traversal(size(first) * 2);
    case 'join':
      return traversal(size(result) * 2);
    case 'find':
    case 'findAll':
      return regexCost(size(first), size(second));
    case 'url':
    case 'lowerAscii':
    case 'upperAscii':
    case 'substring':
    case 'trim':
    case 'jsonpatch.escapeKey':
    case 'cidr':
    case 'isIP':
    case 'isCIDR':
    case 'quantity':
    case 'isQuantity':
    case 'semver':
    case 'isSemver':
      return traversal(size(first));
    case 'ip':
      return id === 'cidr_ip' ? 1 : traversal(size(first));
    case 'containsIP':
    case 'containsCIDR': {
      const masking = name === 'containsCIDR' ? traversal(size(first)) + 1 : 0;
      const parsing = id.endsWith('_string') ? traversal(size(second)) : 0;
      return traversal(2 * size(first)) + masking + parsing;
    }
    case 'validate':
      return regexCost(size(second), size(first));
    case '_==_':
      return first instanceof Opaque && first.type.name !== 'JSONPatch' ? 1 : undefined;
    default:
      return undefined;
  }
}

function standardCost(id: string, first: CelValue, second: CelValue): number {
  if (COMPARISON_OVERLOADS.test(id)) return traversal(Math.min(size(first), size(second)));
  switch (id) {
    case 'starts_with_string':
    case 'ends_with_string':
    case 'string_to_bytes':
    case 'bytes_to_string':
    case 'strings_quote':
    case 'string_format':
      return traversal(size(first));
    case 'in_list':
      return size(second);
    case 'add_string':
    case 'add_bytes':
      return traversal(size(first) + size(second));
    case 'matches_string':
      return regexCost(size(first), size(second));
    case 'contains_string':
      return traversal(size(first)) * traversal(size(second));
    default:
      return 1;
  }
}

const traversal = (length: number): number => Math.ceil(length * TRAVERSAL_COST_FACTOR);
const regexCost = (text: number, pattern: number): number =>
  traversal(1 + text) * Math.ceil(pattern * REGEX_COST_FACTOR);

/** The cost of parsing a selector. Every two characters may be a requirement, which is a struct with a list. */
function selectorCost(length: number): number {
  const requirements = Math.ceil(length * 0.5);
  return LIST_COST + traversal(length) + requirements * (LIST_COST + STRUCT_COST);
}

/** The cost of comparing every element of a list with every other. */
function pairwiseComparisonCost(list: CelValue): number {
  const [element] = Array.isArray(list) ? list : [];
  const isText = typeof element === 'string' || element instanceof Uint8Array;
  return Math.floor(size(list) * size(list) * (isText ? 2 + TRAVERSAL_COST_FACTOR : 2)) + 1 + LIST_COST;
}

/** The cost of visiting a value and everything in it. */
function traversalCost(value: CelValue): number {
  if (typeof value === 'string') return Math.floor(utf8(value).length * TRAVERSAL_COST_FACTOR);
  if (value instanceof Uint8Array) return Math.floor(value.length * TRAVERSAL_COST_FACTOR);
  if (Array.isArray(value)) return value.reduce<number>((sum, each) => sum + traversalCost(each), 0);
  return value instanceof CelMap ? traversalCost(value.pairs()) : 1;
}

function size(value: CelValue): number {
  if (value instanceof Optional) return value.value === undefined ? 1 : size(value.value);
  if (value instanceof Opaque) return (value.value as Partial<Sized> | undefined)?.costSize ?? 1;
  return sizeOf(value) ?? 1;
}
