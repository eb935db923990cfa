/**
 * Validates a ValidatingAdmissionPolicy or a MutatingAdmissionPolicy, and compiles its CEL expressions.
 * Source: pkg/apis/admissionregistration/validation/validation.go, 1.36.4.
 */

import { utf8 } from '../../../api/encoding/utf8.ts';
import type { KubeObject } from '../../../api/object.ts';
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsSubdomainErrors, label1035Errors, qualifiedNameErrors } from '../../../api/validation/names.ts';
import { NULL, STRING } from '../../../cel/cel-type.ts';
import { BOOLEAN, PolicyCompiler, type ReturnTypes } from '../../admission/policies/expression.ts';
import { APPLY_CONFIGURATION_TYPE, JSON_PATCH_TYPE } from '../../admission/policies/mutation.ts';
import type {
  AuditAnnotation,
  MutatingAdmissionPolicy,
  Mutation,
  ParamKind,
  ValidatingAdmissionPolicy,
  Validation,
  Variable,
} from '../../admission/policies/policy.ts';
import { type Check, eachItem, requireOneOf, requireUnique, type Validate } from '../checks.ts';
import { validateLenientMetadata } from '../metadata.ts';
import { validateMatchResources, validateMutatingOperations } from './admission-match-resources.ts';
import { validateMatchConditions } from './match-conditions.ts';

type Spec = ValidatingAdmissionPolicy['spec'] & MutatingAdmissionPolicy['spec'];

export const policyErrors: Validate<KubeObject> = (policy) => {
  const { spec = {} } = policy as { spec?: Spec };
  const errors = validateLenientMetadata(policy.metadata);
  const mutates = policy.kind === 'MutatingAdmissionPolicy';
  const { failurePolicy, paramKind, matchConditions = [], variables = [] } = spec;
  if (failurePolicy === undefined) errors.required('spec.failurePolicy');
  errors.oneOf('spec.failurePolicy', failurePolicy, ['Fail', 'Ignore']);
  if (paramKind) validateParamKind(paramKind, 'spec.paramKind', errors);
  validateConstraints(spec, mutates, errors);
  const conditions = new PolicyCompiler(paramKind !== undefined, false);
  validateMatchConditions(
    'spec.matchConditions',
    matchConditions,
    errors,
    (expression) => conditions.compileExpression(expression, BOOLEAN).compileError,
  );
  const compiler = new PolicyCompiler(paramKind !== undefined, mutates || variables.length > 0);
  eachItem(variables, 'spec.variables', (variable, at) => validateVariable(at, variable, compiler, errors));
  if (mutates) validateMutations(spec, compiler, errors);
  else validateValidations(spec, policy.metadata.name ?? '', compiler, errors);
  return errors.causes;
};

function validateConstraints({ matchConstraints }: Spec, mutates: boolean, errors: ErrorList): void {
  const at = 'spec.matchConstraints';
  if (!matchConstraints) return errors.required(at);
  validateMatchResources(matchConstraints, at, errors);
  if ((matchConstraints.resourceRules ?? []).length === 0) errors.required(`${at}.resourceRules`);
  if (mutates) validateMutatingOperations(matchConstraints, at, errors);
}

const validateParamKind: Check<ParamKind> = ({ apiVersion = '', kind = '' }, at, errors) => {
  const parts = apiVersion === '/' ? ['', ''] : apiVersion.split('/');
  if (apiVersion === '') errors.required(`${at}.apiVersion`);
  else if (parts.length > 2)
    errors.invalid(`${at}.apiVersion`, apiVersion, `unexpected GroupVersion string: ${apiVersion}`);
  else {
    const [version = '', group = ''] = parts.toReversed();
    const reportJoined = (field: string, value: string, messages: readonly string[]): void => {
      if (messages.length > 0) errors.invalid(field, value, messages.join(','));
    };
    if (group) reportJoined(`${at}.apiVersion`, group, dnsSubdomainErrors(group));
    if (version === '') errors.invalid(`${at}.apiVersion`, apiVersion, 'version must be specified');
    else reportJoined(`${at}.apiVersion`, version, label1035Errors(version));
  }
  if (kind === '') return errors.required(`${at}.kind`);
  const messages = label1035Errors(kind.toLowerCase());
  if (messages.length > 0) {
    const why = `may have mixed case, but should otherwise match: ${messages.join(',')}`;
    errors.invalid(`${at}.kind`, kind, why);
  }
};

const celReservedWords =
  'true false null in as break const continue else for function if import let loop package namespace return var void while'.split(
    ' ',
  );

function validateVariable(
  at: string,
  { name, expression }: Partial<Variable>,
  compiler: PolicyCompiler,
  errors: ErrorList,
): void {
  if (!name?.trim()) errors.required(`${at}.name`, 'name is not specified');
  else if (!/^[_a-zA-Z][_a-zA-Z0-9]*$/.test(name) || celReservedWords.includes(name))
    errors.invalid(`${at}.name`, name, 'must be a valid CEL identifier');
  if (!expression?.trim()) return errors.required(`${at}.expression`, 'expression is not specified');
  const { compileError: error } = compiler.compileVariable({ name: name ?? '', expression });
  if (error !== undefined) errors.invalid(`${at}.expression`, expression, error);
}

const ANNOTATIONS_MAX = 20;
const ANNOTATION_EXPRESSION_BYTES_MAX = 5 * 1024;

function validateValidations(
  spec: Spec,
  policyName: string,
  compiler: PolicyCompiler,
  errors: ErrorList,
): void {
  const { validations = [], auditAnnotations = [] } = spec;
  if (validations.length === 0 && auditAnnotations.length === 0) {
    const why = 'validations or auditAnnotations must contain at least one item';
    errors.required('spec.validations', why);
    errors.required('spec.auditAnnotations', why);
    return;
  }
  for (const [index, validation] of validations.entries())
    validateValidation(`spec.validations[${index}]`, validation, compiler, errors);
  if (auditAnnotations.length > ANNOTATIONS_MAX) {
    const why = `must not have more than ${ANNOTATIONS_MAX} auditAnnotations`;
    errors.invalid('spec.auditAnnotations', auditAnnotations, why);
  }
  const keys = new Set<string>();
  eachItem(auditAnnotations, 'spec.auditAnnotations', (annotation, at) => {
    validateAnnotation(at, annotation, policyName, compiler, errors);
    const { key = '' } = annotation;
    requireUnique(`${at}.key`, key, keys, errors);
  });
}

function validateValidation(
  at: string,
  { expression = '', message, messageExpression, reason }: Partial<Validation>,
  compiler: PolicyCompiler,
  errors: ErrorList,
): void {
  const checkCompiles = (field: string, text: string, types: ReturnTypes, authorizer = true): void => {
    const { compileError: error } = compiler.compileExpression(text, types, { authorizer });
    if (error !== undefined) errors.invalid(`${at}.${field}`, text, error);
  };
  if (expression.trim() === '') errors.required(`${at}.expression`, 'expression is not specified');
  else checkCompiles('expression', expression, BOOLEAN);
  if (messageExpression?.trim()) checkCompiles('messageExpression', messageExpression, [STRING], false);
  else if (messageExpression)
    errors.invalid(`${at}.messageExpression`, messageExpression, 'must be non-empty if specified');
  if (message && message.trim() === '')
    errors.invalid(`${at}.message`, message, 'must be non-empty if specified');
  else if (/[\n\r]/.test(message?.trim() ?? ''))
    errors.invalid(`${at}.message`, message, 'must not contain line breaks');
  errors.oneOf(`${at}.reason`, reason, ['Forbidden', 'Invalid', 'RequestEntityTooLarge']);
}

function validateAnnotation(
  at: string,
  { key = '', valueExpression = '' }: Partial<AuditAnnotation>,
  policyName: string,
  compiler: PolicyCompiler,
  errors: ErrorList,
): void {
  const qualifiedKey = `${policyName}/${key}`;
  if (policyName === '') errors.invalid(`${at}.key`, key, 'requires metadata.name be non-empty');
  else errors.allInvalid(`${at}.key`, qualifiedKey, qualifiedNameErrors(qualifiedKey));
  const trimmed = valueExpression.trim();
  const field = `${at}.valueExpression`;
  if (trimmed === '') return errors.required(field, 'valueExpression is not specified');
  if (utf8(trimmed).length > ANNOTATION_EXPRESSION_BYTES_MAX)
    return errors.required(field, `must not exceed ${ANNOTATION_EXPRESSION_BYTES_MAX} bytes in length`);
  const { compileError: error } = compiler.compileExpression(trimmed, [STRING, NULL]);
  if (error !== undefined) errors.invalid(field, valueExpression, error);
}

function validateMutations(
  { mutations = [], reinvocationPolicy }: Spec,
  compiler: PolicyCompiler,
  errors: ErrorList,
): void {
  if (mutations.length === 0) errors.required('spec.mutations', 'mutations must contain at least one item');
  eachItem(mutations, 'spec.mutations', (mutation, at) => validateMutation(at, mutation, compiler, errors));
  requireOneOf('spec.reinvocationPolicy', reinvocationPolicy, ['IfNeeded', 'Never'], errors);
}

function validateMutation(
  at: string,
  mutation: Partial<Mutation>,
  compiler: PolicyCompiler,
  errors: ErrorList,
): void {
  const { patchType } = mutation;
  if (!patchType) return errors.required(`${at}.patchType`);
  if (patchType !== 'JSONPatch' && patchType !== 'ApplyConfiguration')
    return errors.notSupported(`${at}.patchType`, patchType, ['ApplyConfiguration', 'JSONPatch']);
  const [patchField, otherField] =
    patchType === 'JSONPatch'
      ? (['jsonPatch', 'applyConfiguration'] as const)
      : (['applyConfiguration', 'jsonPatch'] as const);
  const patch = mutation[patchField];
  if (!patch) errors.required(`${at}.${patchField}`, `must be specified when patchType is ${patchType}`);
  else {
    const text = patch.expression?.trim() ?? '';
    const type = patchType === 'JSONPatch' ? JSON_PATCH_TYPE : APPLY_CONFIGURATION_TYPE;
    if (text === '') errors.required(`${at}.${patchField}.expression`);
    else {
      const { compileError: error } = compiler.compileExpression(text, [type], { patchTypes: true });
      if (error !== undefined) errors.invalid(`${at}.${patchField}.expression`, text, error);
    }
  }
  if (mutation[otherField])
    errors.invalid(
      `${at}.${otherField}`,
      `{${otherField}}`,
      `must not be specified when patchType is ${patchType}`,
    );
}
