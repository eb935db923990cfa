/** Puts the errors and warnings of CEL's type check on their lines in a policy's file. */
import { ApiClient } from '../../api/client/client.ts';
import type { ValidatingAdmissionPolicy } from '../../apiserver/admission/policies/policy.ts';
import { typeWarnings } from '../../controllers/policy/policy-type-checker.ts';
import type { Manifest } from './manifest-file.ts';
import type { Sender } from './sender.ts';

interface Issue {
  readonly line: number;
  readonly message: string;
}

const expressionAt = ({ object }: Manifest, field: string): string =>
  String((field.match(/[^.[\]]+/g) ?? []).reduce((inner: unknown, key) => Object(inner)[key], object) ?? '');

/** @param text has lines such as `ERROR: <input>:2:9: undefined field 'x'`, about the expression in `field` */
export function celIssuesIn(text: string, manifest: Manifest, field: string): Issue[] {
  const lines = expressionAt(manifest, field).split('\n');
  return [...text.matchAll(/<input>:(\d+):(\d+): (.*)/g)].map(([, row, column, message = '']) => {
    const before = [...lines.slice(0, Number(row) - 1), lines[Number(row) - 1]?.slice(0, Number(column) - 1)];
    return { line: manifest.lineOf(field, before.join('')), message };
  });
}

/** Kubernetes only checks the validations. A misspelled field does as much harm elsewhere, so this checks more. */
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
  const warnings = await typeWarnings(client, { ...policy.object, spec: { ...spec, validations } });
  const byLine = new Map<number, Map<string, Set<string>>>();
  for (const { fieldRef, warning } of warnings) {
    const field = fields[Number(/\d+/.exec(fieldRef))] ?? '';
    for (const part of warning.split(/^\S+, Kind=/m))
      for (const { line, message } of celIssuesIn(part, policy, field)) {
        // Params without a schema have no type to check.
        if (message.includes("undeclared reference to 'params'")) continue;
        const issues = byLine.get(line) ?? new Map<string, Set<string>>();
        byLine.set(
          line,
          issues.set(message, (issues.get(message) ?? new Set()).add(part.split(':')[0] ?? '')),
        );
      }
  }
  for (const [line, issues] of byLine) {
    const words = [...issues].map(([message, kinds]) => `${message} (in ${[...kinds].join(', ')})`);
    sender.note(policy, line, `Type check: ${words.join('; ')}.`, true);
  }
}
