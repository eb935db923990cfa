/** Records which fields an admission policy reads, to show why it allowed or denied a request. */
import type { AuthorizationCheck, Authorize } from '../../../cel/kubernetes/authorizer.ts';
import { CelMap, type CelValue, Opaque } from '../../../cel/values.ts';
import type { EventData } from '../../../trace/events.ts';
import type { FieldRead } from '../../trace-events.ts';

export type RecordedReads = Pick<EventData['policy.evaluated'], 'reads' | 'hasMoreReads'>;

type Values = ReadonlyMap<string, CelValue>;

/** Limits the recorded reads, because comparing two whole objects reads every field of both. */
const READS_MAX = 200;

export class FieldReads {
  /** Wrappers around the original CEL variables that record each read. Pass these to the evaluator. */
  readonly values: Values;
  readonly #reads = new Map<string, FieldRead>();
  readonly #parents = new Set<string>();
  #hasMoreReads = false;

  constructor(values: Values) {
    this.values = new Map([...values].map(([name, value]) => [name, this.#trackReads(value, [name])]));
  }

  /** The innermost fields that were read, in order. */
  get all(): RecordedReads {
    const reads = [...this.#reads].flatMap(([key, read]) => (this.#parents.has(key) ? [] : read));
    return { reads, ...(this.#hasMoreReads && { hasMoreReads: true }) };
  }

  #trackReads(value: CelValue, path: FieldRead['path']): CelValue {
    if (Array.isArray(value)) return value.map((item, index) => this.#trackReads(item, [...path, index]));
    if (value instanceof Opaque)
      return this.#trackAuthorizerChecks(value as Opaque<{ authorize: Authorize }>);
    if (!(value instanceof CelMap)) return value;
    const { entries, type } = value;
    const get = (key: CelValue): CelValue | undefined => {
      const field = entries.get(key);
      this.#hasMoreReads ||= this.#reads.size >= READS_MAX;
      if (typeof key !== 'string' || this.#hasMoreReads) return field;
      this.#record([...path, key], field);
      return field === undefined ? field : this.#trackReads(field, [...path, key]);
    };
    return new CelMap({ size: entries.size, keys: () => entries.keys(), get }, type);
  }

  /**
   * Wraps the `authorizer` variable so that each check is recorded with a path such as `['authorizer', 'get
   * secrets']`. A check for a service account adds that account's username.
   */
  #trackAuthorizerChecks({ type, value }: Opaque<{ authorize: Authorize }>): CelValue {
    const authorize: Authorize = (check) => {
      const decision = value.authorize(check);
      const { serviceAccount: account } = check;
      const subject = account ? [`system:serviceaccount:${account.namespace}:${account.name}`] : [];
      this.#record(['authorizer', formatCheck(check), ...subject], decision.allowed);
      return decision;
    };
    return new Opaque(type, { ...value, authorize });
  }

  #record(path: FieldRead['path'], value: CelValue | undefined): void {
    const key = path.join('\n');
    // Authorizer checks in different namespaces share a path. Prefer a denial, which is more informative.
    if (this.#reads.has(key) && value !== false) return;
    this.#reads.set(key, value === undefined ? { path } : { path, value: formatValue(value) });
    for (const depth of path.keys()) this.#parents.add(path.slice(0, depth).join('\n'));
  }
}

const formatCheck = (check: AuthorizationCheck): string =>
  `${check.verb} ${'path' in check ? check.path : [check.resource, check.subresource].filter(Boolean).join('/')}`;

export function formatValue(value: CelValue): string {
  if (Array.isArray(value)) return `[${value.map(formatValue).join(', ')}]`;
  if (value instanceof CelMap) return value.entries.size > 0 ? '{…}' : '{}';
  return String(value) || '""';
}
