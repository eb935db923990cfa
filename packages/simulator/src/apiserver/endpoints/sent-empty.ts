/** Restores the empty lists and maps that decoding dropped, so that error messages show `[]` and `{}` instead of `null`. */
import type { ApiRequest } from '../../api/client/client.ts';
import { jsonIfValid } from '../../api/encoding/json-if-valid.ts';
import type { ReasonCause } from '../../api/status.ts';

const NULL_VALUE = /^(Invalid|Unsupported) value: null/;

/**
 * Replaces `null` in validation errors with the `[]` or `{}` that the client sent. `sent` is the object
 * before decoding, and defaults to the request's body.
 */
export function withSentEmpties(
  causes: readonly ReasonCause[],
  { body, bodyText = '' }: ApiRequest,
  sent: unknown = body ?? jsonIfValid(bodyText),
): readonly ReasonCause[] {
  return causes.map((cause) => {
    const { message = '', field = '' } = cause;
    if (!NULL_VALUE.test(message)) return cause;
    const value = (field.match(/[^.[\]]+/g) ?? []).reduce(
      (at, key) => (at as Readonly<Record<string, unknown>> | undefined)?.[key],
      sent,
    );
    const text = JSON.stringify(value);
    return text === '[]' || text === '{}' ? { ...cause, message: message.replace('null', text) } : cause;
  });
}
