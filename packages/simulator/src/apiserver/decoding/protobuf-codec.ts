/**
 * Decodes protobuf bodies. Source: k8s.io/apimachinery/pkg/runtime/serializer/protobuf/protobuf.go `Decode`.
 */
import type { ApiRequest } from '../../api/client/client.ts';
import { utf8 } from '../../api/encoding/utf8.ts';
import { readObject } from '../../api/protobuf/envelope.ts';
import { textOf } from '../../api/protobuf/json-forms.ts';
import { ProtobufError } from '../../api/protobuf/read.ts';
import { badRequest } from '../../api/status.ts';
import type { Codec } from './codec.ts';
import { bodyText, checkBodySize, decodeObject } from './decode.ts';
import { goCodec } from './go-codec.ts';
import type { RawDeleteOptions } from './options.ts';
import { unrecognizedBody } from './wrong-kind.ts';

/**
 * The byte for `{`. A body that starts with it is probably JSON, so errors quote it as text instead of hex.
 */
const OPEN_BRACE = 0x7b;

export const protobufCodec: Codec = {
  ...goCodec,
  decode(request, expected, readOptions, warnings) {
    checkBodySize(request);
    const options = readOptions();
    const bytes = bytesOf(request);
    const object = readOrThrow(bytes, (why) =>
      unrecognizedBody(expected, why, bytes[0] === OPEN_BRACE ? textOf(bytes) : bytes),
    );
    return { draft: decodeObject(object, expected, options.fieldValidation, warnings), options };
  },
  deleteOptions(request) {
    const bytes = bytesOf(request);
    return bytes.length === 0 ? undefined : (readOrThrow(bytes, badRequest) as unknown as RawDeleteOptions);
  },
};

function readOrThrow(
  bytes: Uint8Array,
  refuse: (why: string) => Error,
): ReturnType<typeof readObject>['object'] {
  try {
    return readObject(bytes).object;
  } catch (error) {
    throw error instanceof ProtobufError ? refuse(error.message) : error;
  }
}

const bytesOf = (request: ApiRequest): Uint8Array =>
  request.bodyBytes ?? Uint8Array.from(utf8(bodyText(request)));
