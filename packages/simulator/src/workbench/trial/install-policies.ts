/** Installs admission policies as they're published: in any order, in older versions, and often without a binding. */
import type { KubeObject } from '../../api/object.ts';
import { labelSelector } from '../../api/selectors.ts';
import { POLICY_GROUP } from '../../apiserver/admission/links.ts';
import type { PolicyBinding, ValidatingAdmissionPolicy } from '../../apiserver/admission/policies/policy.ts';
import { FileError } from '../../workstation/program-files.ts';
import type { Assumptions } from './assumptions.ts';
import { noteTypeWarnings, parseCelIssues } from './cel-issues.ts';
import type { Manifest } from './manifest-file.ts';
import { manifestName, type Sender } from './sender.ts';

type Policy = Manifest<ValidatingAdmissionPolicy>;
type Binding = Manifest<PolicyBinding>;

const API_VERSION = `${POLICY_GROUP}/v1`;

export const isPolicy = (manifest: Manifest): manifest is Policy =>
  /^(?:Validating|Mutating)AdmissionPolicy$/.test(manifest.object.kind);
const isBinding = (manifest: Manifest): manifest is Binding =>
  /^(?:Validating|Mutating)AdmissionPolicyBinding$/.test(manifest.object.kind);

/** Whether the object is a Namespace or a CRD, which must exist before the objects that use it. */
export const isNamespaceOrCrd = ({ object }: Manifest): boolean =>
  object.kind === 'Namespace' || object.kind === 'CustomResourceDefinition';

const hasParamKind = ({ object: policy }: Policy, { object }: Manifest): boolean =>
  policy.spec?.paramKind?.kind === object.kind && policy.spec.paramKind.apiVersion === object.apiVersion;

function selects({ object: binding }: Binding, { object: { metadata } }: Manifest): boolean {
  const { name, selector } = binding.spec.paramRef ?? {};
  return selector ? labelSelector(selector).matches(metadata.labels ?? {}) : name === metadata.name;
}

/**
 * Installs the file's policies, bindings and params, and returns the remaining objects, which are to be
 * tested. Throws a FileError if the API server rejects any part of a policy.
 */
export async function installPolicies(
  sender: Sender,
  assumptions: Assumptions,
  manifests: readonly Manifest[],
): Promise<Manifest[]> {
  const [policies, bindings] = [manifests.filter(isPolicy), manifests.filter(isBinding)];
  if (policies.length + bindings.length === 0) return [...manifests];
  const bindingsOf = ({ object: policy }: Policy): Binding[] =>
    bindings.filter(
      ({ object }) =>
        object.kind === `${policy.kind}Binding` && object.spec?.policyName === policy.metadata.name,
    );
  const paramsOf = (policy: Policy): Manifest[] => {
    const [ofKind, bound] = [manifests.filter((each) => hasParamKind(policy, each)), bindingsOf(policy)];
    return bound.length > 0
      ? ofKind.filter((each) => bound.some((one) => selects(one, each)))
      : ofKind.slice(0, 1);
  };
  const store = async (manifest: Manifest): Promise<void> => {
    await assumptions.createPrerequisites(manifest);
    const answer = await sender.store(manifest, 'policy');
    if (answer.refusal) throw toFileError(manifest, answer.refusal.message ?? '');
    if (!isNamespaceOrCrd(manifest)) sender.print(manifest, answer);
  };

  // This throws for a binding with a misspelled kind, which would otherwise be treated as an object to test.
  for (const manifest of manifests) if (manifest.object.apiVersion === API_VERSION) sender.locate(manifest);
  for (const manifest of manifests.filter(isNamespaceOrCrd)) await store(manifest);
  for (const policy of policies) {
    await store(upgradeToV1(sender, policy));
    const { apiVersion, kind } = policy.object.spec.paramKind ?? {};
    if (!apiVersion || !kind) continue;
    const paramObjects = manifests.filter((each) => hasParamKind(policy, each));
    const isNamespaced =
      paramObjects.some(({ object }) => object.metadata.namespace) ||
      bindingsOf(policy).some(({ object }) => object.spec.paramRef?.namespace);
    await assumptions.ensureDefinition({ apiVersion, kind }, policy, isNamespaced);
    if (paramObjects.length > 0) continue;
    const message = `This policy takes its params from a ${kind}, but ${policy.file} has none. Add one below a line with ---.`;
    sender.note(policy, policy.lineOf('spec.paramKind'), message, 'warning');
  }
  for (const binding of bindings) {
    await store(withActions(sender, upgradeToV1(sender, binding)));
    if (policies.some((policy) => bindingsOf(policy).includes(binding))) continue;
    const message = `This binding is for the policy ${binding.object.spec.policyName}, which isn't in ${binding.file}.`;
    sender.note(binding, binding.lineOf('spec.policyName'), message, 'warning');
  }
  const params = new Set(policies.flatMap(paramsOf));
  for (const manifest of params) {
    await store(manifest);
    const message = `The ${manifest.object.kind} ${manifestName(manifest.object)} in ${manifest.file} was only used as params.`;
    sender.note(manifest, manifest.lineOf(), message, 'aside');
  }
  for (const policy of policies) {
    if (bindingsOf(policy).length === 0) await assumeBinding(sender, policy, paramsOf(policy)[0]);
    await noteTypeWarnings(sender, policy);
  }
  return manifests.filter((each) => !params.has(each) && !isPolicy(each) && !isBinding(each));
}

function toFileError(manifest: Manifest, refusal: string): FileError {
  const field = /(?:is invalid: \[?|unknown field "|struct field \w*\.)([\w.[\]]+)/.exec(refusal)?.[1] ?? '';
  const [issue] = parseCelIssues(refusal, manifest, field);
  const message = issue ? `The API server can't compile this expression: ${issue.message}` : refusal;
  return new FileError(manifest.file, issue?.line ?? manifest.lineOf(field), message);
}

function upgradeToV1<T extends KubeObject>(sender: Sender, manifest: Manifest<T>): Manifest<T> {
  const { apiVersion, kind } = manifest.object;
  if (![`${API_VERSION}alpha1`, `${API_VERSION}beta1`].includes(apiVersion)) return manifest;
  const message = `This cluster doesn't serve policies in ${apiVersion.split('/')[1]}, so we read that as v1.`;
  const pasted = { apiVersion, kind, name: manifestName(manifest.object) };
  sender.note(manifest, manifest.lineOf('apiVersion'), message, 'aside', pasted);
  return { ...manifest, object: { ...manifest.object, apiVersion: API_VERSION } };
}

/**
 * Defaults `validationActions` and `parameterNotFoundAction` to Deny. Older bindings lack them, but v1
 * requires them.
 */
function withActions(sender: Sender, binding: Binding): Binding {
  const spec = { ...binding.object.spec };
  const note = (field: string): void =>
    sender.note(
      binding,
      binding.lineOf('spec'),
      `The binding lacks the required ${field}, so we assumed Deny.`,
    );
  if (binding.object.kind.startsWith('Validating') && !spec.validationActions) {
    spec.validationActions = ['Deny'];
    note('validationActions');
  }
  if (spec.paramRef && !spec.paramRef.parameterNotFoundAction) {
    spec.paramRef = { ...spec.paramRef, parameterNotFoundAction: 'Deny' };
    note('parameterNotFoundAction');
  }
  return { ...binding, object: { ...binding.object, spec } };
}

async function assumeBinding(sender: Sender, policy: Policy, params: Manifest | undefined): Promise<void> {
  const { kind, metadata } = policy.object;
  const policyName = metadata.name ?? '';
  const denies = kind.startsWith('Validating');
  const { name = '', namespace = 'default' } = params?.object.metadata ?? {};
  const isNamespaced = params && sender.locate(params).type.namespaced;
  const binding: PolicyBinding = {
    apiVersion: API_VERSION,
    kind: `${kind}Binding`,
    metadata: { name: policyName },
    spec: {
      policyName,
      ...(denies && { validationActions: ['Deny'] }),
      ...(params && {
        paramRef: { name, ...(isNamespaced && { namespace }), parameterNotFoundAction: 'Deny' },
      }),
    },
  };
  const effect = `${denies ? 'denies' : 'applies'} in every namespace${params ? `, with the params in ${name}` : ''}`;
  await sender.assume(policy, binding, `${policyName} has no binding, so we assumed one that ${effect}.`);
}
