/**
 * Finds the field reads that the trace doesn't record: a hook's reads of `userInfo`, and the reads of a
 * policy that exceeded the recording limit.
 */
import type { KubeObject } from '../../api/object.ts';
import type { AdmissionRequest } from '../../apiserver/admission/hooks.ts';
import type { FieldRead } from '../../apiserver/trace-events.ts';
import type { AdmissionRule } from './rules.ts';

type Review = AdmissionRequest<KubeObject>;

const PATHS_BY_WORD: readonly (readonly [word: RegExp, path: string])[] = [
  [/\bnamespace\b/, 'request.namespace'],
  [/\bstorageClassName\b/, 'object.spec.storageClassName'],
  [/\bingressClassName\b/, 'object.spec.ingressClassName'],
  [/\b(?:priority|preemptionPolicy)\b/, 'object.spec.priority'],
  [/\b(?:overhead|nodeSelector|tolerations)\b/, 'object.spec.overhead'],
  [/namespaceObject/, 'namespaceObject.metadata.labels'],
  [/userInfo.*username/, 'request.userInfo.username'],
  [/userInfo.*groups/, 'request.userInfo.groups'],
  [/userInfo.*extra/, 'request.userInfo.extra'],
  [/status/, 'oldObject.status'],
  [/object/i, 'object.spec'],
  [/params/, 'params.spec'],
];

/** Estimates which assumed fields a policy reads, from keywords in its expressions. */
export const likelyReads = ({ source }: AdmissionRule): FieldRead[] =>
  PATHS_BY_WORD.flatMap(([word, path]) => (word.test(source) ? { path: path.split('.') } : []));

/** Records which fields of `userInfo` each hook reads during one request. */
export class HookReads {
  readonly #reads = new Map<string, Set<string>>();

  /**
   * Returns a copy of the review that records reads of `userInfo`. Uses getters, because `structuredClone`
   * rejects a Proxy.
   */
  instrument(hook: string, review: Review): Review {
    const reads = this.#reads.get(hook) ?? new Set();
    this.#reads.set(hook, reads);
    const userInfo = { ...review.userInfo };
    for (const field of ['username', 'uid', 'groups', 'extra'] as const)
      Object.defineProperty(userInfo, field, {
        enumerable: field in review.userInfo,
        get() {
          reads.add(field);
          return review.userInfo[field];
        },
      });
    // Printing doesn't count as a read, and neither does turning the whole request into JSON.
    Object.defineProperty(userInfo, Symbol.for('nodejs.util.inspect.custom'), {
      value: () => review.userInfo,
    });
    const watched = { ...review, userInfo: Object.freeze(userInfo) };
    return Object.freeze(Object.defineProperty(watched, 'toJSON', { value: () => review }));
  }

  of({ name }: AdmissionRule): FieldRead[] {
    return [...(this.#reads.get(name) ?? [])].map((field) => ({ path: ['request', 'userInfo', field] }));
  }
}
