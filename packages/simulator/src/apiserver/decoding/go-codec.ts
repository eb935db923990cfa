/** The codec that decodes and encodes JSON bodies the way Go does. */

import type { ApiRequest } from '../../api/client/client.ts';
import { DecodeError, decodeAs } from '../../api/go-json/go-decoder.ts';
import { parseJson } from '../../api/go-json/json-text.ts';
import { ParseError } from '../../api/go-json/json-values.ts';
import { goType } from '../../api/go-types/go-types.ts';
import { badRequest } from '../../api/status.ts';
import type { Codec } from './codec.ts';
import { bodyText, checkBodySize, decodeBody, kindOf } from './decode.ts';
import { checkMediaType } from './media-type.ts';
import type { RawDeleteOptions } from './options.ts';
import { draftOf, finalizeDraft } from './shape.ts';
import { describeUnregisteredKind } from './wrong-kind.ts';

export const goCodec: Codec = {
  checkSize: checkBodySize,
  decode: decodeBody,
  deleteOptions: deleteOptionsOf,
  draft: draftOf,
  finished: finalizeDraft,
};

/** Decodes the DeleteOptions in a request's body. Returns undefined if there's no body. */
export function deleteOptionsOf(
  request: ApiRequest,
  read: (text: string) => unknown = parseJson,
): RawDeleteOptions | undefined {
  const text = bodyText(request);
  if (text === '') return undefined;
  checkMediaType(request);
  try {
    const value = read(text);
    const options = decodeAs(goType('meta.DeleteOptions'), value).value as RawDeleteOptions;
    const expected = { group: 'meta.k8s.io', version: 'v1', kind: 'DeleteOptions' };
    const actual = kindOf(value ?? {}, expected);
    if (actual.kind === expected.kind) return options;
    const isKnown = actual.kind === 'Status' || /^(Create|Get|List|Patch|Update)Options$/.test(actual.kind);
    if (!isKnown) throw badRequest(describeUnregisteredKind(actual, expected));
    throw badRequest(`converting (v1.${actual.kind}) to (v1.DeleteOptions): unknown conversion`);
  } catch (error) {
    if (error instanceof ParseError)
      throw badRequest(`couldn't get version/kind; json parse error: ${error.message}`);
    if (error instanceof DecodeError) throw badRequest(error.message);
    throw error;
  }
}
