/** Exports a run's admission policies, bindings and params as one YAML file for a real cluster. */

import { labelSelector } from '@one-pod/simulator/api/selectors.ts';
import type {
  PolicyBinding,
  PolicySpec,
} from '@one-pod/simulator/internal/apiserver/admission/policies/policy.ts';
import type { KubeObject } from '#engine';
import { readAdmission, writeRequestsOf } from '../questions/admission.ts';
import { isFromReader } from '../questions/requests.ts';
import { ofKind, type Run } from '../questions/run.ts';
import { formatWithComments } from './yaml-comments.ts';

type Rule = PolicyBinding & { readonly spec: PolicySpec };

export interface PolicyFile {
  readonly text: string;
  /** A sentence that lists the objects that the run assumed but the file omits. Empty if there are none. */
  readonly warning: string;
}

const ROLLOUT = [
  'Instead of Deny, this file has validationActions: [Warn, Audit], which reports violations but lets them in.',
  'Once you only get the warnings that you expect, enforce the policy: change that to [Deny], and apply it again.',
];
const MISSING_PARAMS = 'A binding with parameterNotFoundAction: Deny still denies if it finds no params.';

const isRule = (object: KubeObject): object is Rule => /AdmissionPolicy(?:Binding)?$/.test(object.kind);

const denies = ({ spec }: Rule): boolean => spec.validationActions?.includes('Deny') ?? false;

const keyOf = ({ kind, metadata }: KubeObject): string => `${kind} ${metadata.name}`;

/** Returns the key of the policy that a binding refers to. Given a policy, returns that policy's key. */
const policyKeyOf = ({ kind, metadata, spec }: Rule): string =>
  `${kind.replace('Binding', '')} ${spec.policyName ?? metadata.name}`;

/** Returns the rules from a run that the reader can download, or `{}` if one of their files was unusable. */
export function readDownloadableRules(
  run: Run,
  files: readonly string[] = [],
): { policy?: PolicyFile | undefined; hasWebhook?: boolean } {
  if (ofKind(run.events, 'trial.failed').length > 0) return {};
  // A registered hook counts even if no request matched it.
  const hasWebhook = ofKind(run.events, 'hook.called', 'trial.started').some(
    ({ kind, data }) => kind === 'hook.called' || data.rules.some(({ isHook }) => isHook),
  );
  return { policy: buildPolicyFile(run, files), hasWebhook };
}

/**
 * Builds the YAML file of a run's policies, in which no binding denies yet. Returns undefined if the run created
 * none.
 * @param files the texts of the program's YAML files, for their comments
 */
export function buildPolicyFile(run: Run, files: readonly string[] = []): PolicyFile | undefined {
  const stored = writeRequestsOf(run)
    .filter(isFromReader)
    .flatMap((write) => {
      const { sent, isAccepted, namespace } = readAdmission(write);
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
  const included = stored.flatMap(({ object, purpose }): KubeObject[] => {
    if (!isRule(object)) return purpose === 'policy' || isParam(object, rules) ? [object] : [];
    // Restore the pasted `apiVersion`, because the reader's cluster may not serve v1 yet. A binding that we
    // added gets its policy's version.
    const apiVersion = versions.get(purpose === 'assumed' ? policyKeyOf(object) : keyOf(object));
    const spec = { ...object.spec, ...(denies(object) && { validationActions: ['Warn', 'Audit'] }) };
    const rule = { ...object, apiVersion: apiVersion ?? object.apiVersion, spec };
    return rules.includes(object) ? [rule] : [];
  });
  // Assumed Namespaces and CRDs are omitted, or `kubectl delete -f` would delete the real ones with all their
  // contents.
  const omitted = stored
    .filter(
      ({ object, purpose }) =>
        purpose === 'assumed' && /^(?:Namespace|CustomResourceDefinition)$/.test(object.kind),
    )
    .map(
      ({ object: { kind, metadata } }) =>
        `the ${metadata.labels ? 'labels of the ' : ''}${kind} ${metadata.name}`,
    );
  const warning =
    omitted.length > 0
      ? `The file leaves out what we assumed about your cluster: ${[...new Set(omitted)].join(', ')}.`
      : '';
  // The notes after this event are about the test objects.
  const objectsAt = ofKind(run.events, 'trial.started').find(({ data }) => data.wanted === 'objects')?.id;
  const notes = ofKind(run.events.slice(0, objectsAt), 'manifest.noted').flatMap(({ data }) =>
    data.isWarning || data.pasted ? [] : `On the workbench: ${data.message}`,
  );
  const softened = rules.filter(denies);
  const needsParams = softened.some(({ spec }) => spec.paramRef?.parameterNotFoundAction === 'Deny');
  const comments = [softened.length > 0 ? ROLLOUT : [], needsParams ? MISSING_PARAMS : [], notes]
    .flat()
    .map((note) => `# ${note.replace(/[\s\p{Cc}]+/gu, ' ')}\n`);
  const body = formatWithComments(included, files);
  // A file that was downloaded and pasted again already has these comments.
  return { text: comments.filter((line) => !body.includes(line)).join('') + body, warning };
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
