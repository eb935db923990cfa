/** Finds the reads that aren't in the trace: those of a hook, and those of a policy that read too much to record. */
import type { KubeObject } from '../../api/object.ts';
import type { AdmissionRequest } from '../../apiserver/admission/hooks.ts';
import type { FieldRead } from '../../apiserver/trace-events.ts';
import type { Rule } from './rules.ts';

type Review = AdmissionRequest<KubeObject>;
type PathsByWord = readonly (readonly [word: RegExp, path: string])[];

/** A hook often copies its whole object, so only its code tells which of these it uses. */
const IN_ANY_RULE: PathsByWord = [
  [/\bnamespace\b/, 'request.namespace'],
  [/\bstorageClassName\b/, 'object.spec.storageClassName'],
  [/\bingressClassName\b/, 'object.spec.ingressClassName'],
  [/\b(?:priority|preemptionPolicy)\b/, 'object.spec.priority'],
  [/\b(?:overhead|nodeSelector|tolerations)\b/, 'object.spec.overhead'],
];

const IN_A_POLICY: PathsByWord = [
  [/namespaceObject/, 'namespaceObject.metadata.labels'],
  [/userInfo.*username/, 'request.userInfo.username'],
  [/userInfo.*groups/, 'request.userInfo.groups'],
  [/userInfo.*extra/, 'request.userInfo.extra'],
  [/status/, 'oldObject.status'],
  [/object/i, 'object.spec'],
  [/params/, 'params.spec'],
];

/** The guesses that a rule may read, by the words in its expressions or its code. */
export const likelyReads = ({ source, isHook }: Rule): FieldRead[] =>
  [...IN_ANY_RULE, ...(isHook ? [] : IN_A_POLICY)].flatMap(([word, path]) =>
    word.test(source) ? { path: path.split('.') } : [],
  );

/** What the hooks read of one request, apart from its objects. */
export class HookReads {
  readonly #reads: { hook: string; path: readonly string[]; isListed: boolean }[] = [];

  /** The same review, which records its reads. */
  watched(hook: string, review: Review): Review {
    const watch = <T extends object>(target: T, path: readonly string[], fields: readonly string[]): T => {
      let isListed = false;
      return new Proxy(target, {
        get: (_, key) => {
          if (fields.includes(key as string))
            this.#reads.push({ hook, path: [...path, key as string], isListed });
          return Reflect.get(target, key);
        },
        ownKeys: () => {
          isListed = true;
          return Reflect.ownKeys(target);
        },
      });
    };
    const userInfo = watch(review.userInfo, ['request', 'userInfo'], ['username', 'uid', 'groups', 'extra']);
    return watch(Object.freeze({ ...review, userInfo }), ['request'], ['namespace']);
  }

  of(rule: Rule): FieldRead[] {
    // Printing the request lists and reads every field, so after that, a field only counts if the code names it.
    const seen = this.#reads.filter(
      ({ hook, path, isListed }) =>
        hook === rule.name && (!isListed || rule.source.includes(`${path.at(-1)}`)),
    );
    return [...seen.map(({ path }) => ({ path })), ...likelyReads(rule)];
  }
}
