/**
 * Tests whether an admission policy's result depends on certain fields, by evaluating it again with errors in
 * their place. CEL only ignores an error that can't affect the result: `error || true` is true.
 */
import { CelError, CelMap, type CelValue, Opaque } from '../../../cel/values.ts';
import type { FieldRead } from '../../trace-events.ts';
import type { WatchedContext } from '../hook-call.ts';
import { type CompiledExpression, Evaluator, OutOfBudget, type Variables } from './expression.ts';
import { formatValue, type RecordedReads } from './field-reads.ts';

interface Decision {
  readonly expressions: readonly CompiledExpression[];
  /** The value that each of the expressions had. */
  readonly result: boolean;
  readonly values: ReadonlyMap<string, CelValue>;
  readonly variables: Variables;
}

const UNKNOWN = new CelError('unknown value');

/**
 * Passes the `watchReads` callback a function that evaluates the expressions again with some fields unknown,
 * and returns whether the result is the same. Only the page for testing policies sets the callback.
 */
export function offerReevaluation(
  { watchReads }: WatchedContext,
  { reads = [] }: RecordedReads,
  { expressions, result, values, variables }: Decision,
): void {
  watchReads?.(reads, (isUnknown) => {
    const masked = new Map([...values].map(([name, value]) => [name, maskFields(value, [name], isUnknown)]));
    const evaluator = new Evaluator(masked, variables);
    try {
      return expressions
        .map((expression) => evaluator.evaluate(expression))
        .every((outcome) => 'value' in outcome && outcome.value === result);
    } catch (error) {
      if (error instanceof OutOfBudget) return false;
      throw error;
    }
  });
}

function maskFields(
  value: CelValue,
  path: FieldRead['path'],
  isUnknown: (read: FieldRead) => boolean,
): CelValue {
  // The only opaque variable is `authorizer`, whose answers depend on the user.
  if (value instanceof Opaque) return UNKNOWN;
  if (Array.isArray(value)) return value.map((item, index) => maskFields(item, [...path, index], isUnknown));
  if (!(value instanceof CelMap)) return value;
  const { entries, type } = value;
  const get = (key: CelValue): CelValue | undefined => {
    const field = entries.get(key);
    const read = { path: [...path, String(key)], ...(field !== undefined && { value: formatValue(field) }) };
    if (isUnknown(read)) return UNKNOWN;
    return field === undefined ? field : maskFields(field, read.path, isUnknown);
  };
  return new CelMap({ size: entries.size, keys: () => entries.keys(), get }, type);
}
