/** Parses the old annotations that hold tolerations and taints as JSON. Source: pkg/apis/core/helper. */

import { DecodeError, decodeAs, jsonKind } from '../../api/go-json/go-decoder.ts';
import { parseJson } from '../../api/go-json/json-text.ts';
import { ParseError } from '../../api/go-json/json-values.ts';
import { goType } from '../../api/go-types/go-types.ts';
import type { DeepReadonly, ObjectMeta } from '../../api/object.ts';
import type { ErrorList } from '../../api/validation/field-errors.ts';

/** Parses the list in an annotation. If it's invalid, this adds an error and returns an empty list. */
export function parseAnnotationList<T>(
  { annotations }: DeepReadonly<ObjectMeta>,
  key: string,
  kind: 'Taint' | 'Toleration',
  field: string,
  errors: ErrorList,
): T[] {
  try {
    const items = parseJson(annotations?.[key] || '[]') ?? [];
    if (!Array.isArray(items))
      throw new DecodeError(`json: cannot unmarshal ${jsonKind(items)} into Go value of type []core.${kind}`);
    return items.map((item) => decodeAs(goType(`core.${kind}`), item).value as T);
  } catch (error) {
    if (!(error instanceof ParseError || error instanceof DecodeError)) throw error;
    errors.invalid(field, key, error.message);
    return [];
  }
}
