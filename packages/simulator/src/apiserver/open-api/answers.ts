/**
 * Answers requests for `/openapi/v2`, `/openapi/v3` and what is below it.
 * Source: k8s.io/kube-openapi/pkg/{handler,handler3}, kube-aggregator pkg/controllers/openapiv3/aggregator.
 */
import type { ApiRequest } from '../../api/client/client.ts';
import { hexadecimal, sha256 } from '../../api/encoding/sha256.ts';
import { utf8 } from '../../api/encoding/utf8.ts';
import { builtInResources, type ServedResources } from '../discovery/discovery.ts';
import { listServedResources } from '../discovery/served-by.ts';
import type { Server } from '../request/request-context.ts';
import type { NonResourceResponse } from '../responses.ts';
import { OpenApiDocuments } from './documents.ts';
import { hashes } from './generated/hashes.ts';
import type { Json } from './messages.ts';

const JSON_TYPE = 'application/json';
const TEXT = 'text/plain; charset=utf-8';

/** Serves an OpenAPI document or the v3 index. Returns undefined for other paths. */
export async function serveOpenApi(
  server: Server,
  request: ApiRequest,
): Promise<NonResourceResponse | undefined> {
  const served = listServedResources(server);
  const documents = new OpenApiDocuments(served, server.moreKinds?.definitions());
  const [, , form, ...rest] = request.path.replace(/\/+$/, '').split('/');
  const name = rest.join('/');
  if (form === 'v2' && name === '') return answer(server, request, form, () => documents.version2());
  if (form !== 'v3') return undefined;
  const all = buildIndex(served, documents);
  if (name === '') {
    const paths = [...all].map(([each, hash]) => [
      each,
      { serverRelativeURL: `/openapi/v3/${each}?hash=${hash}` },
    ]);
    return { status: 200, body: { paths: Object.fromEntries(paths) }, contentType: TEXT };
  }
  if (!all.has(name)) return { status: 404, body: '', contentType: TEXT };
  return answer(server, request, form, () => documents.version3(name));
}

/** Responds with a document as JSON or protobuf. The protobuf media type has two accepted spellings. */
async function answer(
  { sim }: Server,
  request: ApiRequest,
  form: 'v2' | 'v3',
  make: () => Promise<Json>,
): Promise<NonResourceResponse> {
  const protobuf = ['@', '.'].map(
    (mark) => `application/com.github.proto-openapi.spec.${form}${mark}v1.0+protobuf`,
  );
  const type = findAcceptedType(request, [JSON_TYPE, ...protobuf]);
  if (!type) return { status: 406, body: '', contentType: TEXT };
  const document = await sim.load(make);
  if (type === JSON_TYPE) return { status: 200, body: document };
  const { toProtobuf } = await sim.load(() =>
    form === 'v2' ? import('./version-2-messages.ts') : import('./version-3-messages.ts'),
  );
  return { status: 200, body: toProtobuf(document), contentType: protobuf[1] as string };
}

/** Returns the first media type in the Accept header that's one of `types`. */
function findAcceptedType({ headers = {} }: ApiRequest, types: readonly string[]): string | undefined {
  for (const clause of (headers.accept || '*/*').split(',')) {
    const asked = clause.split(';', 1)[0]?.trim();
    const match = types.find((type) => asked === type || asked === '*/*' || asked === 'application/*');
    if (match) return match;
  }
  return undefined;
}

/** Maps each v3 document's name to a hash that changes whenever the document does. */
function buildIndex(served: ServedResources, documents: OpenApiDocuments): ReadonlyMap<string, string> {
  const builtInHashes = hashes.split('\n').map((line) => line.split(' ') as [string, string]);
  const custom = [...served.keys()].filter((version) => !builtInResources().has(version));
  const customHashes = custom.map((version): [string, string] => {
    const definitions = documents.definitionsOf(version);
    const text = JSON.stringify(definitions.map(({ metadata, spec }) => [metadata.uid, spec]));
    return [`apis/${version}`, hexadecimal(sha256(utf8(text))).toUpperCase()];
  });
  return new Map([...builtInHashes, ...customHashes].sort(([one], [other]) => (one < other ? -1 : 1)));
}
