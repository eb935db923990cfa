/** Records which fields a policy's expressions read, so that a picture can show the reason for a verdict. */
import type { AuthorizationCheck, Authorize } from '../../../cel/kubernetes/authorizer.ts';
import { CelMap, type CelValue, Opaque } from '../../../cel/values.ts';
import type { EventData } from '../../../trace/events.ts';
import type { FieldRead } from '../../trace-events.ts';

export type Reads = Pick<EventData['policy.evaluated'], 'reads' | 'hasMoreReads'>;

type Values = ReadonlyMap<string, CelValue>;

/** An expression that compares two whole objects reads every field of both. */
const READS_MAX = 200;

export class FieldReads {
  /** The variables to evaluate with. They behave like the original ones. */
  readonly values: Values;
  readonly #reads = new Map<string, FieldRead>();
  readonly #parents = new Set<string>();
  #hasMoreReads = false;

  constructor(values: Values) {
    this.values = new Map([...values].map(([name, value]) => [name, this.#watched(value, [name])]));
  }

  /** The innermost fields that were read, in order. */
  get all(): Reads {
    const reads = [...this.#reads].flatMap(([key, read]) => (this.#parents.has(key) ? [] : read));
    return { reads, ...(this.#hasMoreReads && { hasMoreReads: true }) };
  }

  #watched(value: CelValue, path: FieldRead['path']): CelValue {
    if (Array.isArray(value)) return value.map((item, index) => this.#watched(item, [...path, index]));
    if (value instanceof Opaque) return this.#watchedAuthorizer(value as Opaque<{ authorize: Authorize }>);
    if (!(value instanceof CelMap)) return value;
    const { entries, type } = value;
    const get = (key: CelValue): CelValue | undefined => {
      const field = entries.get(key);
      this.#hasMoreReads ||= this.#reads.size >= READS_MAX;
      if (typeof key !== 'string' || this.#hasMoreReads) return field;
      this.#record([...path, key], field);
      return field === undefined ? field : this.#watched(field, [...path, key]);
    };
    return new CelMap({ size: entries.size, keys: () => entries.keys(), get }, type);
  }

  /** A check is recorded as `['authorizer', 'get secrets']`, followed by the username if it's about a service account. */
  #watchedAuthorizer({ type, value }: Opaque<{ authorize: Authorize }>): CelValue {
    const authorize: Authorize = (check) => {
      const decision = value.authorize(check);
      const { serviceAccount: account } = check;
      const subject = account ? [`system:serviceaccount:${account.namespace}:${account.name}`] : [];
      this.#record(['authorizer', checkWords(check), ...subject], decision.allowed);
      return decision;
    };
    return new Opaque(type, { ...value, authorize });
  }

  #record(path: FieldRead['path'], value: CelValue | undefined): void {
    const key = path.join('\n');
    // Checks in two namespaces share a path, and the one that was refused says more.
    if (this.#reads.has(key) && value !== false) return;
    this.#reads.set(key, value === undefined ? { path } : { path, value: textOf(value) });
    for (const depth of path.keys()) this.#parents.add(path.slice(0, depth).join('\n'));
  }
}

const checkWords = (check: AuthorizationCheck): string =>
  `${check.verb} ${'path' in check ? check.path : [check.resource, check.subresource].filter(Boolean).join('/')}`;

function textOf(value: CelValue): string {
  if (Array.isArray(value)) return `[${value.map(textOf).join(', ')}]`;
  if (value instanceof CelMap) return value.entries.size > 0 ? '{…}' : '{}';
  return String(value) || '""';
}
