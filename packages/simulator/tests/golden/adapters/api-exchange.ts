/** Normalizes a recorded API response and the engine's response, so that they can be compared. */
import { firstDifference } from '../difference.ts';

export type Json = Record<string, unknown>;

export interface Answer {
  readonly status: number;
  readonly headers: Json;
  readonly body?: unknown;
  readonly bodyText?: string;
  readonly events?: readonly unknown[];
}

export interface VolatileRules {
  readonly volatile: readonly string[];
  readonly volatileText: readonly { readonly pattern: string; readonly replace: string }[];
}

/** The result of one request: the response, and any side effects that were recorded. */
interface ExchangeResult {
  readonly response: Answer & { readonly unordered?: boolean };
  readonly webhookCalls?: unknown;
  readonly auditAnnotations?: unknown;
  readonly etcd?: unknown;
}

export class ExchangeComparison {
  readonly #volatile: readonly RegExp[];
  readonly #texts: readonly { readonly pattern: RegExp; readonly replace: string }[];
  readonly #fill: <T>(value: T) => T;
  readonly #managedFields: boolean;
  readonly #ordered: boolean;

  /**
   * `fill` replaces each `{{name}}` with a value saved from an earlier response. The options say whether to
   * compare managedFields, and whether their order matters.
   */
  constructor(
    { volatile, volatileText }: VolatileRules,
    fill: <T>(value: T) => T,
    { managedFields, ordered }: { managedFields: boolean; ordered: boolean },
  ) {
    this.#volatile = volatile.map(pathPattern);
    this.#texts = volatileText.map(({ pattern, replace }) => ({
      pattern: new RegExp(pattern, 'g'),
      replace: replace.replace(/\\(\d)/g, '$$$1'),
    }));
    this.#fill = fill;
    this.#managedFields = managedFields;
    this.#ordered = ordered;
  }

  /** Returns the normalized `[expected, actual]` results of a case's step number `index`. */
  normalizeBoth(recorded: ExchangeResult, engine: ExchangeResult, index: number): [unknown, unknown] {
    const { response, webhookCalls, auditAnnotations, etcd } = recorded;
    const { unordered, ...answer } = response;
    const masked = this.#mask(
      {
        response: answer,
        ...(webhookCalls !== undefined && { webhookCalls }),
        ...(auditAnnotations !== undefined && { auditAnnotations }),
        ...(etcd !== undefined && { etcd }),
      },
      {
        response: trimToRecorded(answer, engine.response),
        ...(webhookCalls !== undefined && { webhookCalls: engine.webhookCalls }),
        ...(auditAnnotations !== undefined && { auditAnnotations: engine.auditAnnotations }),
        ...(etcd !== undefined && { etcd: engine.etcd }),
      },
      `steps\n${index}\n`,
    );
    const [expected, actual] = [this.#fill(masked[0]), masked[1]].map((side) => this.#normalize(side));
    return unordered
      ? [sortDeeply(expected), sortDeeply(actual)]
      : [withSummary(expected), withSummary(actual)];
  }

  /**
   * Whether two values are equal after normalizing. `path` locates them, as in `['steps', 0, 'response']`.
   */
  isEquivalent(
    recorded: unknown,
    actual: unknown,
    path: readonly (string | number)[],
    unordered = false,
  ): boolean {
    const [left, right] = this.#mask(recorded, actual, `${path.join('\n')}\n`);
    // Wrap each value in an object, because some normalization rules depend on its key.
    const key = String(path.at(-1));
    const sides = [this.#fill({ [key]: left }), { [key]: right }].map((side) => this.#normalize(side));
    const [expected, normalizedActual] = unordered ? sides.map((side) => sortDeeply(side)) : sides;
    return !firstDifference(expected, normalizedActual);
  }

  /**
   * Replaces values that vary between runs with '<volatile>', so that only their presence is compared. A
   * value with a `{{name}}` template isn't masked.
   */
  #mask(expected: unknown, actual: unknown, path: string): [unknown, unknown] {
    const hasTemplate = typeof expected === 'string' && expected.includes('{{');
    if (!hasTemplate && this.#volatile.some((pattern) => pattern.test(path))) {
      return [expected === undefined ? expected : '<volatile>', actual === undefined ? actual : '<volatile>'];
    }
    if (!isContainer(expected) || !isContainer(actual)) {
      return [this.#maskOne(expected, path), this.#maskOne(actual, path)];
    }
    const left: Json = {};
    const right: Json = {};
    for (const key of new Set([...Object.keys(expected), ...Object.keys(actual)])) {
      const [one, other] = this.#mask(expected[key], actual[key], `${path}${key}\n`);
      if (one !== undefined) left[key] = one;
      if (other !== undefined) right[key] = other;
    }
    return [sameContainer(expected, left), sameContainer(actual, right)];
  }

  #maskOne(side: unknown, path: string): unknown {
    return isContainer(side) ? this.#mask(side, side, path)[0] : side;
  }

  /** Replaces text that varies between runs, and drops or sorts managedFields according to the options. */
  #normalize(side: unknown): unknown {
    if (typeof side === 'string')
      return this.#texts.reduce((text, { pattern, replace }) => text.replace(pattern, replace), side);
    if (Array.isArray(side)) return side.map((item) => this.#normalize(item));
    if (!isContainer(side)) return side;
    const plain: Json = {};
    for (const [key, value] of Object.entries(side)) {
      if (key === 'managedFields' && !this.#managedFields) continue;
      plain[key] = this.#normalize(value);
      if (key === 'managedFields' && !this.#ordered && Array.isArray(plain[key])) plain[key].sort(byManager);
    }
    return plain;
  }
}

/** Trims the engine's response to the parts that the recording has. */
export function trimToRecorded(recorded: Answer, answer: Answer): Answer {
  const { status, headers, bodyText, events } = answer;
  const hasNoBody = recorded.body === undefined && recorded.bodyText === undefined && !recorded.events;
  if (hasNoBody) return { status, headers };
  if (bodyText !== undefined || events !== undefined || answer.body === undefined) return answer;
  return { status, headers, body: trimBody(recorded.body, answer.body as Json) };
}

function trimBody(recorded: unknown, body: Json): unknown {
  if (Array.isArray(recorded)) return body.rows ?? (body.spec as Json | undefined)?.tolerations ?? body;
  if (!isContainer(recorded)) return body;
  const keys = Object.keys(recorded);
  if (keys.join() === 'kind,note') return { kind: body.kind, note: recorded.note };
  if ('itemNames' in recorded && Array.isArray(body.items)) {
    const { items, ...rest } = body;
    const itemNames = (items as { metadata?: { name?: string } }[]).map(({ metadata }) => metadata?.name);
    return { ...rest, ...('items' in recorded && { items: recorded.items }), itemNames };
  }
  if (!('kind' in recorded)) {
    for (const part of [body.status, body.metadata]) {
      if (isContainer(part) && keys.every((key) => key in part)) {
        return Object.fromEntries(keys.map((key) => [key, part[key]]));
      }
    }
  }
  if (Array.isArray(recorded.paths) && isContainer(body.paths) && !Array.isArray(body.paths))
    return { ...body, paths: Object.keys(body.paths).sort() };
  return namesOnly(recorded, body);
}

/** Replaces resources in `body` with their names, wherever the recording only has names. */
function namesOnly(recorded: unknown, body: unknown): unknown {
  if (Array.isArray(recorded) && Array.isArray(body)) {
    const names = recorded.length > 0 && recorded.every((item) => typeof item === 'string');
    return body.map((item, index) =>
      names && isContainer(item) ? (item.resource ?? item.name) : namesOnly(recorded[index], item),
    );
  }
  // The recorder keeps a very large integer as raw JSON.
  if (!isContainer(recorded) || !isContainer(body) || 'rawJSON' in body) return body;
  return Object.fromEntries(
    Object.entries(body).map(([key, value]) => [key, namesOnly(recorded[key], value)]),
  );
}

/** Puts a one-line summary of the response first, so that it's the first difference to be reported. */
function withSummary(side: unknown): unknown {
  const { response, ...rest } = side as { response: Answer };
  const { reason, message, kind } = (isContainer(response.body) ? response.body : {}) as Json;
  const answer =
    kind === 'Status' && message ? `${response.status} ${reason ?? ''}: ${message}` : response.status;
  return { answer, ...response, ...rest };
}

/** Sorts all lists, and the words of each message, to compare responses whose order is random. */
function sortDeeply(side: unknown, key = ''): unknown {
  if (Array.isArray(side))
    return side
      .map((item) => sortDeeply(item))
      .sort((a, b) => (JSON.stringify(a) < JSON.stringify(b) ? -1 : 1));
  if (typeof side === 'string' && (key === 'message' || key === 'reason')) {
    if (side.startsWith('RBAC: allowed by')) return 'RBAC: allowed by';
    return side.split(/[\s,[\]]+/).sort();
  }
  if (!isContainer(side)) return side;
  return Object.fromEntries(Object.entries(side).map(([name, value]) => [name, sortDeeply(value, name)]));
}

/** Compiles a pattern such as `**.metadata.uid`. In the paths that it matches, each segment ends with \n. */
const pathPattern = (pattern: string): RegExp =>
  new RegExp(
    `^${pattern
      .split('.')
      .map((segment) =>
        segment === '**'
          ? '(?:[^\\n]*\\n)*'
          : segment === '*'
            ? '[^\\n]*\\n'
            : `${segment.replace(/[^\w-]/g, '\\$&')}\\n`,
      )
      .join('')}$`,
  );

function byManager(a: unknown, b: unknown): number {
  const key = (entry: unknown): string => {
    const { operation, manager, apiVersion, subresource } = entry as Json;
    return JSON.stringify([operation, manager, apiVersion, subresource]);
  };
  return key(a) < key(b) ? -1 : 1;
}

const isContainer = (value: unknown): value is Json => typeof value === 'object' && value !== null;

const sameContainer = (like: Json, filled: Json): unknown =>
  Array.isArray(like) ? Object.values(filled) : filled;
