/** Validates the CEL expression that selects devices. Source: k8s.io/dynamic-resource-allocation/cel/compile.go. */

import { utf8 } from '../../../api/encoding/utf8.ts';
import { BOOL, type CelType, DYN, formatType, mapType, STRING, structType } from '../../../cel/cel-type.ts';
import { compile } from '../../../cel/compile.ts';
import type { Environment } from '../../../cel/environment.ts';
import { estimateCost, type SizeAt } from '../../../cel/estimate.ts';
import { admissionEnvironment } from '../../../cel/kubernetes/admission-environment.ts';
import { parse } from '../../../cel/parse.ts';
import { CelError } from '../../../cel/values.ts';
import type { Check } from '../checks.ts';

const BYTES_MAX = 10_240;
const COST_MAX = 1_000_000;
const DEVICE = 'kubernetes.DRADevice';

const byDomainAndName = (value: CelType): CelType => mapType(STRING, mapType(STRING, value));

const deviceFields = new Map([
  ['driver', STRING],
  ['allowMultipleAllocations', BOOL],
  ['attributes', byDomainAndName(DYN)],
  ['capacity', byDomainAndName(structType('kubernetes.Quantity'))],
]);

const environment: Environment = {
  functions: admissionEnvironment({}).functions,
  variables: new Map([['device', structType(DEVICE)]]),
  structs: {
    has: (name) => name === DEVICE,
    field: (_, name) => deviceFields.get(name),
    make: (name) => new CelError(`unknown type '${name}'`),
  },
};

/** Returns size limits for the cost estimate: 64 characters for a name or value, and 32 entries for a map. */
const sizeAt: SizeAt = ([variable, field, ...rest]) => {
  if (variable !== 'device') return undefined;
  return field === 'driver' || rest.length > 1 || rest[0] === '@keys' ? 64 : 32;
};

export const validateDeviceSelector: Check<string> = (expression, field, errors) => {
  if (utf8(expression).length > BYTES_MAX) return errors.tooLong(field, BYTES_MAX);
  try {
    // Our CEL interpreter lacks the `cel.bind` macro, so only check the syntax of an expression that uses it.
    if (expression.includes('cel.bind(')) return void parse(expression);
    const { type, checked } = compile(expression, environment);
    if (type.kind !== 'bool' && type.kind !== 'dyn')
      errors.invalid(field, expression, `must evaluate to bool or the unknown type, not ${formatType(type)}`);
    else if (estimateCost(checked, sizeAt) > COST_MAX)
      errors.forbidden(field, 'too complex, exceeds cost limit');
  } catch (error) {
    errors.invalid(field, expression, `compilation failed: ${(error as Error).message}`);
  }
};
