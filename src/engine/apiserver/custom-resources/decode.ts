/** Reads a custom resource from a body. Source: k8s.io/apiextensions-apiserver/pkg/apiserver/customresource_handler.go. */
import { type Decoded, DecodeFault, decodeAs } from '../../api/go-json/go-decoder.ts';
import { goType } from '../../api/go-types/go-types.ts';
import { groupVersion } from '../../api/group-version.ts';
import { deepCopy, type KubeObject, type ObjectMeta } from '../../api/object.ts';
import { badRequest, invalid } from '../../api/status.ts';
import type { ExpectedKind } from '../decoding/codec.ts';
import type { FieldValidation } from '../decoding/options.ts';
import { metadataInOrder } from '../metadata.ts';
import { prune } from './prune.ts';
import type { Json, Schema } from './schema.ts';

/** Throws a 400 for what isn't in the schema, if the request asks for that. */
export function decodeCustom(
  expected: ExpectedKind,
  schema: Schema,
  given: Partial<KubeObject>,
  validation: FieldValidation,
  warnings: string[],
): KubeObject {
  const {
    apiVersion = groupVersion(expected),
    kind = expected.kind,
    metadata,
    ...rest
  } = deepCopy<Json>(given as Json);
  if (apiVersion !== groupVersion(expected))
    throw badRequest(
      `the API version in the data (${apiVersion}) does not match the expected API version (${groupVersion(expected)})`,
    );
  const fail = (why: string): never => {
    throw badRequest(
      `${kind} in version "${expected.version}" cannot be handled as a ${expected.kind}: ${why}`,
    );
  };
  let decoded: Decoded;
  try {
    decoded = decodeAs(goType('meta.ObjectMeta'), metadata ?? {});
  } catch (error) {
    if (!(error instanceof DecodeFault)) throw error;
    return fail(error.message);
  }
  const known = metadataInOrder(decoded.value as ObjectMeta);
  if (kind !== expected.kind)
    throw invalid({ group: expected.group, kind: String(kind) }, known.name ?? '', [
      {
        reason: 'FieldValueInvalid',
        message: `Invalid value: "${kind}": must be ${expected.kind}`,
        field: 'kind',
      },
    ]);
  const unknown = [
    ...decoded.strictErrors.map((text) => text.replace(' "', ' "metadata.')),
    ...prune(rest, schema)
      .sort()
      .map((path) => `unknown field ${JSON.stringify(path)}`),
  ];
  if (unknown.length > 0 && validation === 'Strict') fail(`strict decoding error: ${unknown.join(', ')}`);
  if (validation === 'Warn') warnings.push(...unknown);
  return { kind, apiVersion, metadata: known, ...rest } as KubeObject;
}
