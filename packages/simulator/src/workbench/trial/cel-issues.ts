/** Maps the errors and warnings of CEL's type check to lines in a policy's file. */
import { ApiClient } from '../../api/client/client.ts';
import type { ValidatingAdmissionPolicy } from '../../apiserver/admission/policies/policy.ts';
import { findTypeWarnings } from '../../controllers/policy/policy-type-checker.ts';
import type { Manifest } from './manifest-file.ts';
import type { Sender } from './sender.ts';

/**
 * Whether a schema accepts any type, as for a quantity or a kind without a schema. Kubernetes' type check
 * reports such fields as undefined, although a policy can read them.
 */
const isUntyped = (schema: { readonly type?: string }): boolean =>
  !schema.type || 'x-kubernetes-preserve-unknown-fields' in schema;

interface Issue {
  readonly line: number;
  readonly message: string;
}

const expressionAt = ({ object }: Manifest, field: string): string =>
  String((field.match(/[^.[\]]+/g) ?? []).reduce((inner: unknown, key) => Object(inner)[key], object) ?? '');

/**
 * Parses CEL's messages about the expression in `field`, such as `ERROR: <input>:2:9: undefined field 'x'`.
 */
export function parseCelIssues(text: string, manifest: Manifest, field: string): Issue[] {
  const lines = expressionAt(manifest, field).split('\n');
  return [...text.matchAll(/<input>:(\d+):(\d+): (.*)/g)].map(([, row, column, message = '']) => {
    const before = [...lines.slice(0, Number(row) - 1), lines[Number(row) - 1]?.slice(0, Number(column) - 1)];
    return { line: manifest.lineOf(field, before.join('')), message };
  });
}

/**
 * Type-checks a policy, and adds a note for each warning. Kubernetes only checks the validations, but this
 * also looks for misspelled fields in match conditions and variables.
 */
export async function noteTypeWarnings(
  sender: Sender,
  policy: Manifest<ValidatingAdmissionPolicy>,
): Promise<void> {
  const { spec } = policy.object;
  const fields = (['matchConditions', 'variables', 'validations'] as const)
    .flatMap((list) => (spec[list] ?? []).map((_, index) => `spec.${list}[${index}]`))
    .flatMap((item) => [`${item}.expression`, `${item}.messageExpression`]);
  const validations = fields.map((field) => ({ expression: expressionAt(policy, field) }));
  const client = new ApiClient(sender.transport, 'one-pod');
  const warnings = await findTypeWarnings(
    client,
    { ...policy.object, spec: { ...spec, validations } },
    isUntyped,
  );
  const resources = new Set(
    spec.matchConstraints?.resourceRules
      ?.flatMap((rule) => rule.resources)
      .filter((name) => !name.includes('/')),
  );
  for (const { fieldRef, warning } of warnings) {
    const field = fields[Number(/\d+/.exec(fieldRef))] ?? '';
    const issues = issuesWithKinds(warning, policy, field).filter(({ message, kinds }) => {
      // Params without a schema have no type to check.
      if (message.includes("undeclared reference to 'params'")) return false;
      return (
        field.startsWith('spec.validations') ||
        (message.startsWith('undefined field') && kinds.size >= resources.size)
      );
    });
    for (const line of new Set(issues.map((issue) => issue.line))) {
      // A line gets one warning. The issue that most kinds have is the likeliest mistake.
      const [issue] = issues.filter((each) => each.line === line).sort((a, b) => b.kinds.size - a.kinds.size);
      if (!issue) continue;
      const description = `${issue.message} in ${[...issue.kinds].join(', ')}`;
      const isForSome = issue.kinds.size < resources.size;
      sender.note(
        policy,
        line,
        `Type check: ${description}.${isForSome ? " That's harmless if the rule checks for it first." : ''}`,
        'warning',
      );
    }
  }
}

/**
 * Parses a warning, which repeats each issue for every affected kind, into distinct issues with their kinds.
 */
function issuesWithKinds(
  warning: string,
  policy: Manifest,
  field: string,
): (Issue & { kinds: Set<string> })[] {
  const issues = new Map<string, Issue & { kinds: Set<string> }>();
  for (const part of warning.split(/^\S+, Kind=/m))
    for (const issue of parseCelIssues(part, policy, field)) {
      const key = `${issue.line} ${issue.message}`;
      const kinds = issues.get(key)?.kinds ?? new Set();
      issues.set(key, { ...issue, kinds: kinds.add(part.slice(0, part.indexOf(':'))) });
    }
  return [...issues.values()];
}
