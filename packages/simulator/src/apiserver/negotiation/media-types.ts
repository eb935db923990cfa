/**
 * Encodes responses, including errors, as YAML or protobuf.
 * Source: k8s.io/apiserver/pkg/endpoints/handlers/responsewriters/writers.go, negotiation/negotiate.go.
 */
import type { ApiRequest, ApiResponse } from '../../api/client/client.ts';
import { toYaml } from '../../api/encoding/yaml.ts';
import { encodeObject } from '../../api/protobuf/envelope.ts';
import { StatusError } from '../../api/status.ts';
import { buildErrorResponse } from '../responses.ts';
import { acceptClauses } from './accept-clauses.ts';
import { mediaTypes } from './accepted-forms.ts';

const PROTOBUF = 'application/vnd.kubernetes.protobuf';

/**
 * Returns the response both `encoded` for the client and as `plain` JSON. If it has no protobuf form, as with
 * a Table, the response becomes a 406.
 */
export function encodeResponse(
  request: ApiRequest,
  plain: ApiResponse,
): { readonly plain: ApiResponse; readonly encoded: ApiResponse } {
  const isJson = plain.headers['content-type'] === 'application/json' && typeof plain.body === 'object';
  const type = isJson ? acceptedType(request, plain.status >= 400) : undefined;
  if (type === 'application/yaml') return { plain, encoded: withBody(type, plain, toYaml(plain.body)) };
  if (type !== PROTOBUF) return { plain, encoded: plain };
  const { apiVersion, kind } = plain.body as { apiVersion?: string; kind?: string };
  if (apiVersion === undefined || kind === undefined) return { plain, encoded: plain };
  const bytes = encodeObject({ ...(plain.body as object), apiVersion, kind });
  if (bytes) return { plain, encoded: withBody(type, plain, bytes) };
  // A custom resource has no protobuf form, so fall back to JSON if the client accepts that.
  if (kind !== 'Table' && /application\/json|\*\/\*/.test(request.headers?.accept ?? ''))
    return { plain, encoded: plain };
  const what = `object *v1.${kind} does not implement the protobuf marshalling interface`;
  const message = `${what} and cannot be encoded to a protobuf message`;
  return encodeResponse(request, buildErrorResponse(new StatusError(406, 'NotAcceptable', message)));
}

const withBody = (type: string, { status, headers }: ApiResponse, body: unknown): ApiResponse => ({
  status,
  headers: { ...headers, 'content-type': type },
  body,
});

/** The first accepted media type that the server supports. For an error, Table types are skipped. */
function acceptedType({ headers = {} }: ApiRequest, refused: boolean): string | undefined {
  return acceptClauses(headers.accept).find(
    ([type = '', ...parameters]) =>
      mediaTypes.includes(type) && !(refused && parameters.some((parameter) => /^as=/.test(parameter))),
  )?.[0];
}
