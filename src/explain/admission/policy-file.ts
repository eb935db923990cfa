/** The policies of a run as one file for a real cluster, with their bindings and params. */
import type { KubeObject } from '#engine';
import { toYaml } from '../../engine/api/encoding/yaml.ts';
import { labelSelector } from '../../engine/api/selectors.ts';
import type { PolicyBinding, PolicySpec } from '../../engine/apiserver/admission/policies/policy.ts';
import { admissionOf, writeRequestsOf } from '../questions/admission.ts';
import { isOwn } from '../questions/requests.ts';
import { ofKind, type Run } from '../questions/run.ts';

type Rule = PolicyBinding & { readonly spec: PolicySpec };

export interface PolicyFile {
  readonly text: string;
  /** What the run assumed, and the file leaves out. */
  readonly warning: string;
}

const isRule = (object: KubeObject): object is Rule => /AdmissionPolicy(?:Binding)?$/.test(object.kind);

const keyOf = ({ kind, metadata }: KubeObject): string => `${kind} ${metadata.name}`;

/** The key of a binding's policy, or a policy's own. */
const policyKeyOf = ({ kind, metadata, spec }: Rule): string =>
  `${kind.replace('Binding', '')} ${spec.policyName ?? metadata.name}`;

/** What a reader can download. If one of their files couldn't be used, that's nothing. */
export function rulesThatRan(run: Run): { policy?: PolicyFile | undefined; hasWebhook?: boolean } {
  if (ofKind(run.events, 'trial.failed').length > 0) return {};
  // A hook that waits for another request was in place all the same.
  const hasWebhook = ofKind(run.events, 'hook.called', 'trial.started').some(
    ({ kind, data }) => kind === 'hook.called' || data.rules.some(({ isHook }) => isHook),
  );
  return { policy: policyFileOf(run), hasWebhook };
}

/** Undefined if the run created no policy. */
export function policyFileOf(run: Run): PolicyFile | undefined {
  const stored = writeRequestsOf(run)
    .filter(isOwn)
    .flatMap((write) => {
      const { sent, isAccepted, namespace } = admissionOf(write);
      if (!sent || !isAccepted) return [];
      const object = {
        ...sent,
        metadata: { ...sent.metadata, ...(namespace && { namespace }) },
      } as KubeObject;
      return { object, purpose: write.mark?.data.purpose };
    });
  const all = stored.map(({ object }) => object).filter(isRule);
  // A binding does nothing without its policy.
  const rules = all.filter((rule) => all.some((each) => keyOf(each) === policyKeyOf(rule)));
  if (rules.length === 0) return undefined;
  const noted = ofKind(run.events, 'manifest.noted').map(({ data }) => data);
  const versions = new Map(
    noted.flatMap(({ pasted }) => (pasted ? [[`${pasted.kind} ${pasted.name}`, pasted.apiVersion]] : [])),
  );
  const kept = stored.flatMap(({ object, purpose }): KubeObject[] => {
    if (!isRule(object)) return purpose === 'policy' || isParam(object, rules) ? [object] : [];
    // The reader's cluster may not serve v1 yet. A binding that we added goes with its policy.
    const apiVersion = versions.get(purpose === 'assumed' ? policyKeyOf(object) : keyOf(object));
    return rules.includes(object) ? [{ ...object, apiVersion: apiVersion ?? object.apiVersion }] : [];
  });
  // With these in it, deleting the file's objects would delete a real namespace or definition, and all that's in it.
  const lacking = stored
    .filter(
      ({ object, purpose }) =>
        purpose === 'assumed' && /^(?:Namespace|CustomResourceDefinition)$/.test(object.kind),
    )
    .map(
      ({ object: { kind, metadata } }) =>
        `the ${metadata.labels ? 'labels of the ' : ''}${kind} ${metadata.name}`,
    );
  const warning =
    lacking.length > 0
      ? `The file leaves out what we assumed about your cluster: ${[...new Set(lacking)].join(', ')}.`
      : '';
  const notes = noted.flatMap(({ message, isWarning, pasted }) => (isWarning || pasted ? [] : message));
  const comments = [...notes, warning]
    .filter(Boolean)
    .map((note) => `# ${note.replace(/[\s\p{Cc}]+/gu, ' ')}\n`);
  return { text: comments.join('') + kept.map((object) => toYaml(object)).join('---\n'), warning };
}

const isParam = ({ kind, metadata }: KubeObject, rules: readonly Rule[]): boolean =>
  rules.some(({ spec: { policyName, paramRef } }) => {
    const hasKind = rules.some(
      (policy) => policy.metadata.name === policyName && policy.spec.paramKind?.kind === kind,
    );
    if (!paramRef || !hasKind) return false;
    return paramRef.selector
      ? labelSelector(paramRef.selector).matches(metadata.labels ?? {})
      : paramRef.name === metadata.name;
  });
