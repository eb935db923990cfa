/** Compares our CEL with Kubernetes' results in recorded-expressions.json: value, type, cost and errors. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { formatFullTypeName } from '../../src/cel/cel-type.ts';
import { compile } from '../../src/cel/compile.ts';
import type { Activation } from '../../src/cel/evaluate.ts';
import { admissionEnvironment } from '../../src/cel/kubernetes/admission-environment.ts';
import { type Authorize, authorizerValue, resourceCheckValue } from '../../src/cel/kubernetes/authorizer.ts';
import { CelError, type CelValue, fromJson } from '../../src/cel/values.ts';
import { celSyntaxError, factsOf } from '../golden/wording-differences.ts';
import { toRecordedValue } from './shown-value.ts';

interface Recorded {
  readonly expr: string;
  readonly compile?: string;
  readonly type?: string;
  readonly cost?: number;
  readonly value?: unknown;
  readonly error?: string;
}

const file = new URL('recorded-expressions.json', import.meta.url);
const { variables, groups } = JSON.parse(readFileSync(file, 'utf8')) as {
  variables: Record<string, unknown>;
  groups: Record<string, readonly Recorded[]>;
};

const authorize: Authorize = ({ verb }) => {
  if (verb === 'get') return { allowed: true, reason: 'because' };
  return verb === 'err'
    ? { allowed: false, reason: '', error: 'boom' }
    : { allowed: false, reason: 'no reason' };
};
const check = { group: '', resource: 'pods', subresource: '', namespace: 'default', name: 'nginx' };
const values: Record<string, CelValue> = {
  object: fromJson(variables.object),
  oldObject: null,
  params: null,
  request: fromJson({}),
  namespaceObject: fromJson({}),
  variables: fromJson({}),
  authorizer: authorizerValue({ authorize }),
  'authorizer.requestResource': resourceCheckValue({ authorize }, check),
};
const activation: Activation = (name) => values[name];
const environment = admissionEnvironment({ params: true, patchTypes: true, variables: new Map() });

function evaluate(expr: string): Recorded {
  let compiled: ReturnType<typeof compile>;
  try {
    compiled = compile(expr, environment);
  } catch (error) {
    return { expr, compile: `compilation failed: ${(error as Error).message}` };
  }
  try {
    const { value, cost } = compiled.program().evaluate(activation);
    const type = formatFullTypeName(compiled.type);
    if (value instanceof CelError) return { expr, type, cost, error: value.message };
    return { expr, type, cost, value: toRecordedValue(value) };
  } catch (error) {
    return { expr, compile: `program instantiation failed: ${(error as Error).message}` };
  }
}

describe.each(Object.entries(groups))('%s', (_group, recorded) => {
  test.each(recorded.map((each) => [each.expr, each] as const))('%s', (expr, wanted) => {
    expect(factsOf(evaluate(expr), celSyntaxError)).toEqual(factsOf(wanted, celSyntaxError));
  });
});

test.each([
  ['(1 + 2', "1:7: Syntax error: expected ')', but the expression ends here"],
  ['object.a = 1', "1:10: Syntax error: expected an operator or the end of the expression, but found '='"],
  ["'😀' + 'a", "1:7: Syntax error: this string isn't closed, or has an invalid escape"],
  ['('.repeat(50_000), 'expression recursion limit exceeded: 250'],
  [`1${'+1'.repeat(40_000)}`, 'max recursion depth exceeded'],
])('invalid expression %# gets a clear compile error', (expr, message) => {
  expect(evaluate(expr).compile).toContain(message);
});
