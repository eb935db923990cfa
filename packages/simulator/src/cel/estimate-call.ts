/**
 * Estimates the worst-case cost of one CEL call, and the size of its result. cost.ts has the run-time costs.
 * Source: checker/cost.go, ext/lists.go, ext/sets.go of cel-go 0.26.0 and
 * k8s.io/apiserver/pkg/cel/library/cost.go, 1.36.4.
 */
import { type CelType, DYN } from './cel-type.ts';
import { COMPARISON_OVERLOADS, LIST_COST, REGEX_COST_FACTOR, TRAVERSAL_COST_FACTOR } from './cost.ts';
import type { Overload } from './overload.ts';
import type { CelValue } from './values.ts';

/** The receiver of a call, or an argument. */
export interface Operand {
  readonly type: CelType;
  readonly size: number;
  /** The maximum size of an item, if the operand is a list. Infinity if it's unknown. */
  readonly itemSize: number;
  readonly literal: CelValue | undefined;
}

interface CallEstimate {
  readonly cost: number;
  readonly size?: number;
}

const absent: Operand = { type: DYN, size: 0, itemSize: 0, literal: undefined };
/** The value at which cel-go caps costs and sizes, to avoid overflow. */
export const UINT64_MAX: number = Number(0xffff_ffff_ffff_ffffn);
const ADDRESS_BYTES = 16;
const FORMAT_PATTERN_LENGTH = 128;
/** The types for which `==` has a fixed cost of 1. */
const smallTypes = ['net.IP', 'net.CIDR', 'kubernetes.Quantity', 'kubernetes.Semver'];

/** Multiplies two costs or sizes. Zero times Infinity gives zero instead of NaN. */
export const multiplyCosts = (a: number, b: number): number => (a === 0 || b === 0 ? 0 : a * b);

/** Multiplies a size by a cost factor. As in cel-go, an unbounded size counts as `UINT64_MAX`. */
const scaled = (size: number, factor: number): number => Math.ceil(Math.min(size, UINT64_MAX) * factor);
const traversal = (size: number): number => scaled(size, TRAVERSAL_COST_FACTOR);
const regexCost = (text: number, pattern: number): number =>
  multiplyCosts(traversal(text + 1), scaled(pattern, REGEX_COST_FACTOR));
const isText = (type: CelType | undefined): boolean => type?.kind === 'string' || type?.kind === 'bytes';
const integerOr = ({ literal }: Operand, otherwise: number): number =>
  typeof literal === 'bigint' ? Math.max(0, Number(literal)) : otherwise;

export const estimateCall = (overload: Overload, operands: readonly Operand[]): CallEstimate =>
  estimateListCall(overload, operands) ??
  estimateKubernetesCall(overload, operands) ??
  estimateStandardCall(overload, operands);

function estimateListCall(
  { id, args }: Overload,
  [first = absent, second = absent, third = absent]: readonly Operand[],
): CallEstimate | undefined {
  const newList = (size: number, factor = 1): CallEstimate => ({
    cost: scaled(size, factor) + 1 + LIST_COST,
    size,
  });
  if (/^list_.+_sort(ByAssociatedKeys)?$/.test(id)) {
    const { size } = args.length > 1 ? second : first;
    return newList(size * size, isText(args.at(-1)?.parameters[0]) ? 2 + TRAVERSAL_COST_FACTOR : 2);
  }
  switch (id) {
    case 'list_slice': {
      const size = integerOr(third, first.size) - integerOr(second, 0);
      return newList(size < 0 ? Infinity : size);
    }
    case 'lists_range':
      return newList(integerOr(first, Infinity));
    case 'list_reverse':
    case 'list_flatten':
      return newList(first.size);
    case 'list_flatten_int':
      return newList(first.size, integerOr(second, Number.MAX_SAFE_INTEGER));
    case 'list_distinct':
      return newList(first.size * first.size, 2);
    case 'list_sets_contains_list':
    case 'list_sets_intersects_list':
      return { cost: multiplyCosts(first.size, second.size) + 1 };
    case 'list_sets_equivalent_list':
      return { cost: 2 * multiplyCosts(first.size, second.size) + 1 };
    default:
      return undefined;
  }
}

function estimateKubernetesCall(
  { name, id }: Overload,
  [first = absent, second = absent, third = absent]: readonly Operand[],
): CallEstimate | undefined {
  const { size } = first;
  const [item] = first.type.parameters;
  switch (name) {
    case 'isSorted':
    case 'sum':
    case 'max':
    case 'min':
    case 'indexOf':
    case 'lastIndexOf':
      return {
        cost: item
          ? multiplyCosts(size, 1 + (isText(item) ? traversal(first.itemSize) : 0))
          : traversal(size),
      };
    case 'url':
    case 'lowerAscii':
    case 'upperAscii':
    case 'substring':
    case 'trim':
      return { cost: traversal(size), size };
    case 'replace':
      return {
        cost: scaled(size, 2 * TRAVERSAL_COST_FACTOR),
        size: sizeAfterReplacing(size, second, third.size),
      };
    case 'split':
      return { cost: scaled(size, 2 * TRAVERSAL_COST_FACTOR), size: integerOr(third, size) };
    case 'join': {
      const joined =
        (item ? multiplyCosts(size, first.itemSize) : 0) + multiplyCosts(second.size, Math.max(0, size - 1));
      return { cost: traversal(joined), size: joined };
    }
    case 'find':
    case 'findAll':
      return { cost: regexCost(size, second.size), size };
    case 'ip':
    case 'cidr':
    case 'isIP':
    case 'isCIDR':
    case 'quantity':
    case 'isQuantity':
    case 'semver':
    case 'isSemver':
      return { cost: id === 'cidr_ip' ? 1 : traversal(size) };
    case 'ip.isCanonical':
      return { cost: scaled(size, 2 * TRAVERSAL_COST_FACTOR) };
    case 'containsIP':
    case 'containsCIDR': {
      const masking = name === 'containsCIDR' ? traversal(ADDRESS_BYTES) + 1 : 0;
      const parsing = id.endsWith('_string') ? traversal(second.size) : 0;
      return { cost: traversal(2 * ADDRESS_BYTES) + masking + parsing };
    }
    case 'validate':
      return { cost: traversal(second.size) * FORMAT_PATTERN_LENGTH * REGEX_COST_FACTOR };
    case '_==_':
      if (first.type.name !== second.type.name) return undefined;
      if (first.type.name === 'kubernetes.URL')
        return { cost: traversal(second.size === Infinity ? 1 : second.size) };
      return smallTypes.includes(first.type.name) ? { cost: 1 } : undefined;
    default:
      return undefined;
  }
}

/** Returns the maximum length of the result of `replace`. */
function sizeAfterReplacing(size: number, old: Operand, newSize: number): number {
  // Unless `old` is a literal, assume that it's empty, which inserts the replacement around every character.
  const shortest = typeof old.literal === 'string' ? old.size : 0;
  if (shortest === 0) return multiplyCosts(size + 1, newSize) + size;
  return newSize <= shortest ? size : multiplyCosts(Math.ceil(size / shortest), newSize);
}

function estimateStandardCall(
  { id }: Overload,
  [first = absent, second = absent]: readonly Operand[],
): CallEstimate {
  const [{ size }, { size: other }] = [first, second];
  if (COMPARISON_OVERLOADS.test(id)) return { cost: traversal(Math.min(size, other)) };
  switch (id) {
    case 'string_format':
      return { cost: traversal(size) };
    case 'string_to_bytes':
      return { cost: traversal(size), size: size * 4 };
    case 'bytes_to_string':
      return { cost: traversal(size), size };
    case 'strings_quote':
      return { cost: traversal(size), size: size * 2 + 2 };
    case 'starts_with_string':
    case 'ends_with_string':
      return { cost: traversal(other) };
    case 'in_list':
      return { cost: other };
    case 'matches_string':
      return { cost: regexCost(size, other) };
    case 'contains_string':
      return { cost: traversal(size) * traversal(other) };
    case 'add_list':
      return { cost: 1, size: size + other };
    case 'add_string':
    case 'add_bytes':
      return { cost: traversal(size + other), size: size + other };
    default:
      return { cost: 1 };
  }
}
