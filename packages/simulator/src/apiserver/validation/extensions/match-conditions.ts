/** Validates matchConditions. Source: pkg/apis/admissionregistration/validation/validation.go, 1.36.4. */
import type { ErrorList } from '../../../api/validation/field-errors.ts';
import { qualifiedNameErrors } from '../../../api/validation/names.ts';
import { requireUnique } from '../checks.ts';

/** Returns the error message for an expression that doesn't compile. */
export type CompileCheck = (expression: string) => string | undefined;

const CONDITIONS_MAX = 64;

export function validateMatchConditions(
  at: string,
  conditions: readonly { readonly name?: string; readonly expression?: string }[],
  errors: ErrorList,
  compileError: CompileCheck,
): void {
  if (conditions.length > CONDITIONS_MAX) errors.tooMany(at, conditions.length, CONDITIONS_MAX);
  const names = new Set<string>();
  for (const [index, { name, expression = '' }] of conditions.entries()) {
    const field = `${at}[${index}]`;
    const trimmed = expression.trim();
    if (trimmed === '') errors.required(`${field}.expression`);
    else {
      const error = compileError(trimmed);
      if (error !== undefined) errors.invalid(`${field}.expression`, trimmed, error);
    }
    if (!name) {
      errors.required(`${field}.name`);
      continue;
    }
    errors.allInvalid(`${field}.name`, name, qualifiedNameErrors(name));
    requireUnique(`${field}.name`, name, names, errors);
  }
}
