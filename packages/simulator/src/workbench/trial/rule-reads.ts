/**
 * Records reads that may explain an admission rule's answers: reads of the clock, and of fields that no
 * object has.
 */
import { type DeepReadonly, isJsonObject, type KubeObject } from '../../api/object.ts';
import type { AdmissionRequest } from '../../apiserver/admission/hooks.ts';
import type { FieldRead } from '../../apiserver/trace-events.ts';
import { host } from '../../sim/host.ts';
import { simulateDate } from '../../sim/simulated-date.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { type Micros, micros } from '../../sim/time.ts';
import type { EventData } from '../../trace/events.ts';
import type { AdmissionRule } from './rules.ts';
import { WatchedField } from './watched-copy.ts';

type Keys = readonly string[];

/** One call of a hook, or one evaluation of a policy. */
export interface RuleAnswer {
  readonly reads: readonly FieldRead[];
  /** Whether the rule objected to the request or changed the object. */
  readonly hasActed: boolean;
  readonly hasFailed: boolean;
  /** The name of the missing field that made the rule fail, if any. */
  readonly missingKey?: string | undefined;
}

const ABSENT_MAX = 10;

export class RuleReads {
  readonly rule: AdmissionRule;
  /** The time at which the hook first read the clock. */
  dateReadAt: Micros | undefined;
  readonly #objects: DeepReadonly<KubeObject>[] = [];
  /** The kinds that the rule ran on. */
  readonly #kinds = new Set<string>();
  /** The fields that the rule read from an object that lacked them, by path. */
  readonly #missed = new Map<string, Keys>();
  /** The last missing field that the rule read before each failure, by path. */
  readonly #missedLast = new Map<string, Keys>();
  readonly #root = new WatchedField((keys) => this.#recordMiss(keys));
  #last: Keys | undefined;
  #hasActed = false;

  constructor(rule: AdmissionRule) {
    this.rule = rule;
  }

  /** Returns a copy of the review whose objects record reads of missing fields. */
  instrument(review: AdmissionRequest<KubeObject>): AdmissionRequest<KubeObject> {
    const { object, oldObject } = review;
    return { ...review, object: this.#root.copy(object), oldObject: this.#root.copy(oldObject) };
  }

  /** Records one request. `answers` is empty if the rule didn't run. */
  add(objects: DeepReadonly<KubeObject[]>, answers: readonly RuleAnswer[]): void {
    this.#objects.push(...objects);
    for (const { reads, hasActed, hasFailed } of answers) {
      for (const { kind } of objects) this.#kinds.add(kind);
      for (const { path, value } of reads)
        if (value === undefined && (path[0] === 'object' || path[0] === 'oldObject'))
          this.#recordMiss(path.slice(1).filter((key) => typeof key === 'string'));
      if (hasFailed && this.#last) this.#missedLast.set(this.#last.join(), this.#last);
      this.#hasActed ||= hasActed;
      this.#last = undefined;
    }
  }

  /** The data for a `trial.read` event, or undefined if there's nothing to report. */
  get summary(): EventData['trial.read'] | undefined {
    const { rule } = this;
    // Fall back to the program's first read, because a hook may use a date from its file's top level.
    const time = rule.isHook && this.#kinds.size > 0 ? (this.dateReadAt ?? host.dateReadAt) : undefined;
    const objects = this.#objects.filter(({ kind }) => this.#kinds.has(kind));
    const absent = [...(this.#hasActed ? this.#missedLast : this.#missed).values()]
      .filter((keys) => !hasField(objects, keys))
      .slice(0, ABSENT_MAX);
    if (absent.length === 0 && time === undefined) return undefined;
    return {
      rule: rule.name,
      kinds: [...this.#kinds],
      absent,
      ...(time !== undefined && { dateReadAt: micros(time) }),
    };
  }

  #recordMiss(keys: Keys): void {
    this.#last = keys;
    this.#missed.set(keys.join(), keys);
  }
}

/** Whether a value has the field at `keys`. A list has it if any item does. */
function hasField(value: unknown, keys: Keys): boolean {
  const [key, ...rest] = keys;
  if (key === undefined) return value !== undefined;
  if (Array.isArray(value)) return value.some((item) => hasField(item, keys));
  return isJsonObject(value) && hasField(value[key], rest);
}

/** Replaces `Date` to record when each hook first reads the clock. Returns a function that restores it. */
export function watchClock(sim: Simulation, all: readonly RuleReads[]): () => void {
  // biome-ignore lint/style/noRestrictedGlobals: the reader's hook gets its date from this global
  const globals = globalThis;
  const original = globals.Date;
  simulateDate(() => {
    const reads = all.find(({ rule }) => sim.running === `webhook ${rule.name}`);
    if (reads) reads.dateReadAt ??= sim.now;
    return undefined;
  });
  const watched = globals.Date;
  return () => {
    // Another cluster may have replaced `Date` in the meantime.
    if (globals.Date === watched) globals.Date = original;
  };
}
