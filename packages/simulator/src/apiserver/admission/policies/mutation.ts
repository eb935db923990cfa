/**
 * Runs one mutation of a policy. Its expression returns an apply configuration or a JSON patch.
 * Source: k8s.io/apiserver/pkg/admission/plugin/policy/mutating/patch, 1.36.4.
 */
import '../../../api/go-types/other-tables.ts';
import { goJson } from '../../../api/encoding/go-values.ts';
import { kindType } from '../../../api/go-types/go-types.ts';
import type { KubeObject } from '../../../api/object.ts';
import { applyJsonPatch, type PatchOperation } from '../../../api/patch/json-patch.ts';
import { patchError } from '../../../api/patch/operation-error.ts';
import { PatchError } from '../../../api/patch/patch-error.ts';
import { internalError } from '../../../api/status.ts';
import { type CelType, listType, structType } from '../../../cel/cel-type.ts';
import { toJson, typeNameErrors } from '../../../cel/kubernetes/patch-types.ts';
import { CelMap, type CelValue } from '../../../cel/values.ts';
import type { ExpectedKind } from '../../decoding/codec.ts';
import { decodeOrFail } from '../../decoding/decode.ts';
import { errorsOfConfiguration } from '../../managed-fields/check-configuration.ts';
import { mergeValues } from '../../managed-fields/merge.ts';
import {
  entriesOf,
  fieldSchema,
  itemSchema,
  listOf,
  type Schema,
  schemaOf,
  shapeOf,
} from '../../managed-fields/schema.ts';
import type { CompiledExpression, Evaluator, PolicyCompiler } from './expression.ts';
import type { Mutation } from './policy.ts';

export const APPLY_CONFIGURATION_TYPE: CelType = structType('Object');
export const JSON_PATCH_TYPE: CelType = listType(structType('JSONPatch'));

export interface CompiledMutation {
  readonly patchType: 'ApplyConfiguration' | 'JSONPatch';
  readonly expression: CompiledExpression;
}

type ObjectKind = Pick<ExpectedKind, 'group' | 'version' | 'kind'>;

/** Thrown when a mutation fails. The policy's failurePolicy decides whether the request fails, too. */
export class MutationFailed extends Error {
  readonly unapplied: PatchOperation | undefined;

  constructor(message: string, unapplied?: PatchOperation) {
    super(message);
    this.unapplied = unapplied;
  }
}

export function compileMutation(compiler: PolicyCompiler, mutation: Mutation): CompiledMutation {
  const isPatch = mutation.patchType === 'JSONPatch';
  const text = (isPatch ? mutation.jsonPatch : mutation.applyConfiguration)?.expression ?? '';
  const type = isPatch ? JSON_PATCH_TYPE : APPLY_CONFIGURATION_TYPE;
  const expression = compiler.compileExpression(text, [type], { patchTypes: true });
  return { patchType: isPatch ? 'JSONPatch' : 'ApplyConfiguration', expression };
}

/** Returns the mutated object. Throws a MutationFailed, or a StatusError if the result can't be decoded. */
export function applyMutation(
  { patchType, expression }: CompiledMutation,
  object: KubeObject,
  kind: ObjectKind,
  evaluator: Evaluator,
): unknown {
  if (expression.compileError !== undefined) throw new MutationFailed(expression.compileError);
  const result = evaluator.evaluate(expression);
  if ('error' in result) throw new MutationFailed(result.error);
  if (patchType !== 'JSONPatch') return applyConfiguration(object, result.value, kind);
  const document = applyPatch(object, result.value);
  checkFields(document, kind);
  return document;
}

/** Rejects unknown fields in a built-in kind. In a webhook's patch, such fields would be dropped instead. */
function checkFields(document: unknown, { group, version, kind }: ObjectKind): void {
  const type = kindType(group, kind, version);
  if (!type) return;
  const fail = (why: string): never => {
    throw internalError(why);
  };
  const { strictErrors } = decodeOrFail(type, document, fail);
  if (strictErrors.length > 0) fail(`strict decoding error: ${strictErrors.join(', ')}`);
}

function applyConfiguration(object: KubeObject, value: CelValue, { group, kind }: ObjectKind): unknown {
  checkNames(value, 'Object');
  const type = kindType(group, kind);
  if (!type) throw new MutationFailed(`Resource kind ${kind} not found.`);
  const { apiVersion } = object;
  const configuration = { ...(toJson(value) as object), apiVersion, kind };
  try {
    return mergeConfiguration(schemaOf(type), object, configuration);
  } catch (error) {
    throw new MutationFailed(`error applying patch: ${(error as Error).message}`);
  }
}

/** Merges the configuration into the object. Throws an Error if the configuration is invalid. */
function mergeConfiguration(schema: Schema, object: KubeObject, configuration: object): unknown {
  const error = errorsOfConfiguration(schema, configuration);
  if (error !== undefined) throw new Error(`failed to convert patch object to typed object: ${error}`);
  const atomics = findAtomicPaths(schema, configuration, '');
  if (atomics.length > 0)
    throw new Error(
      `invalid ApplyConfiguration: may not mutate atomic arrays, maps or structs: ${atomics.join(', ')}`,
    );
  return mergeValues(schema, object, configuration);
}

/** The paths of the atomic lists, maps and structs that the configuration sets. */
function findAtomicPaths(schema: Schema, value: unknown, path: string): readonly string[] {
  const shape = shapeOf(schema);
  if (shape === 'scalar' || typeof value !== 'object' || value === null) return [];
  const atomicHere = schema.atomic ? [path] : [];
  if (shape === 'list')
    return atomicHere.concat(
      listOf(value).flatMap((item, i) => findAtomicPaths(itemSchema(schema), item, `${path}[${i}]`)),
    );
  const parts = entriesOf(value).flatMap(([key, item]) => {
    const field = fieldSchema(schema, key);
    return field ? findAtomicPaths(field, item, `${path}.${key}`) : [];
  });
  return [...atomicHere, ...parts];
}

/**
 * Checks that nested CEL objects have type names that match their field paths, such as `Object.spec`. `root`
 * is the type name of the outermost object.
 */
function checkNames(value: CelValue, root: string): void {
  const errors = typeNameErrors(value, root);
  if (errors.length > 0) throw new MutationFailed(`type mismatch: ${errors.join('\n')}`);
}

function applyPatch(object: KubeObject, value: CelValue): unknown {
  const operations = (value as readonly CelValue[]).map(operationOf);
  let document: unknown = object;
  for (const operation of operations) {
    try {
      document = applyJsonPatch(document, [operation]);
    } catch (error) {
      if (!(error instanceof PatchError)) throw error;
      const why = patchError(document, operation);
      // A `test` operation whose value differs cancels the whole patch. A missing path is an error instead.
      if (why.endsWith('test failed')) return object;
      throw new MutationFailed(`JSON Patch: ${why}`, operation);
    }
  }
  return document;
}

function operationOf(value: CelValue): PatchOperation {
  const { entries } = value as CelMap;
  const text = (name: string): string => String(entries.get(name) ?? '');
  const operand = entries.get('value');
  if (operand instanceof CelMap && operand.type.kind === 'struct') checkNames(operand, operand.type.name);
  const from = text('from');
  return {
    op: text('op'),
    path: text('path'),
    ...(from && { from }),
    // Go sorts the value's keys, which decides the order of errors about them.
    ...(operand !== undefined && { value: JSON.parse(goJson(toJson(operand), '', true)) }),
  } as PatchOperation;
}
