/** Reads a custom resource from a body. Source: k8s.io/apiextensions-apiserver/pkg/apiserver/customresource_handler.go. */

import { goQuote } from '../../api/encoding/go-quote.ts';
import { goJson } from '../../api/encoding/go-values.ts';
import { decodeAs } from '../../api/go-json/go-decoder.ts';
import { goType } from '../../api/go-types/go-types.ts';
import { groupVersion } from '../../api/group-version.ts';
import { isJsonObject, type KubeObject, type ObjectMeta } from '../../api/object.ts';
import { invalid } from '../../api/status.ts';
import type { ExpectedKind, Fail } from '../decoding/codec.ts';
import { decodeOrFail } from '../decoding/decode.ts';
import { duplicateFields } from '../decoding/duplicate-fields.ts';
import type { FieldValidation } from '../decoding/options.ts';
import { versionMismatch } from '../decoding/wrong-kind.ts';
import { metadataInOrder } from '../storage/metadata.ts';
import { prune } from './prune.ts';
import { childPath, childrenOf, isEmbedded, type Json, type Schema } from './schema.ts';

/** Decodes a custom resource. Unknown fields are dropped, and reported as `validation` specifies. */
export function decodeCustom(
  expected: ExpectedKind,
  schema: Schema,
  input: Partial<KubeObject>,
  validation: FieldValidation,
  warnings: string[],
  fail: Fail,
  yamlDuplicates: readonly string[],
): KubeObject {
  const { value } = decodeAs({ kind: 'any', name: 'interface {}' }, input);
  const { apiVersion = '', kind, metadata, ...rest } = value as Json;
  if (!kind) fail(`Object 'Kind' is missing in '${goJson(input, '', true)}'`);
  if (apiVersion !== groupVersion(expected)) throw versionMismatch(String(apiVersion), expected);
  const errors = duplicateFields(input, '');
  const objectMeta = decodeMetadata(metadata, '', errors, fail);
  if (kind !== expected.kind) {
    const message = `Invalid value: "${kind}": must be ${expected.kind}`;
    const causes = [{ reason: 'FieldValueInvalid', message, field: 'kind' }];
    throw invalid({ group: expected.group, kind: String(kind) }, objectMeta.name ?? '', causes);
  }
  for (const path of prune(rest, schema).sort()) errors.push(`unknown field ${goQuote(path)}`);
  decodeEmbedded(rest, schema, '', errors, fail);
  const inYaml =
    yamlDuplicates.length > 0 ? [`yaml: unmarshal errors:\n  ${yamlDuplicates.join('\n  ')}`] : [];
  if (inYaml.length + errors.length > 0 && validation === 'Strict')
    fail(`strict decoding error: ${[...inYaml, ...errors].join(', ')}`);
  if (validation === 'Warn') warnings.push(...yamlDuplicates, ...errors);
  return { kind, apiVersion, metadata: objectMeta, ...rest } as KubeObject;
}

/** Decodes the metadata of the object at `path`. Drops unknown fields, and reports them in `errors`. */
function decodeMetadata(input: unknown, path: string, errors: string[], fail: Fail): ObjectMeta {
  const { value, strictErrors } = decodeOrFail(goType('meta.ObjectMeta'), input ?? {}, fail);
  errors.push(...strictErrors.map((text) => text.replace(' "', () => ` "${childPath(path, 'metadata')}.`)));
  return metadataInOrder(value as ObjectMeta);
}

/** Decodes the metadata of embedded resources, in place. Source: schema/objectmeta/algorithm.go. */
function decodeEmbedded(value: unknown, schema: Schema, path: string, errors: string[], fail: Fail): void {
  if (path && isEmbedded(schema) && isJsonObject(value)) {
    const refuse = (field: string, why: string): never =>
      fail(`${path}.${field}: Invalid value: ${goJson(value[field], '', true)}: ${why}`);
    for (const field of ['apiVersion', 'kind'])
      if (field in value && typeof value[field] !== 'string') refuse(field, 'must be a string');
    if ('metadata' in value)
      value['metadata'] = decodeMetadata(value['metadata'], path, errors, (why) => refuse('metadata', why));
  }
  for (const child of childrenOf(value, schema, path))
    decodeEmbedded(child.value, child.schema, child.path, errors, fail);
}
