/**
 * Handles a POST to a service account's `token` subresource.
 * Source: pkg/registry/core/serviceaccount/storage/token.go.
 */

import type { Pod } from '../../api/generated/core-v1.ts';
import type { KubeObject } from '../../api/object.ts';
import { notFound } from '../../api/status.ts';
import { micros, rfc3339, seconds } from '../../sim/time.ts';
import type { RequestContext, Server } from '../request/request-context.ts';
import type { Resource } from '../resource.ts';
import { type Claims, SERVICE_ACCOUNT_ISSUER } from './token-issuer.ts';

interface TokenRequest extends KubeObject {
  spec?: {
    audiences?: readonly string[] | null;
    expirationSeconds?: number;
    boundObjectRef?: { kind: string; apiVersion: string; name: string; uid?: string } | null;
  };
}

const EXPIRATION_SECONDS_DEFAULT = 3600;
const EXPIRATION_SECONDS_MIN = 600;
const EXPIRATION_SECONDS_MAX = 0x1_0000_0000;
/**
 * The kubelet requests tokens that last 3607 seconds. The API server treats that number specially, and makes
 * the token valid for a year. Using the token after 3607 seconds only causes a warning.
 */
const WARN_ONLY_SECONDS = 3607;
const EXTENDED_SECONDS = 31_536_000;

const loadErrors = ({ sim }: Server): Promise<typeof import('./token-refusals.ts')> =>
  sim.load(() => import('./token-refusals.ts'));

export function defaultTokenRequest(draft: KubeObject): void {
  const request = draft as TokenRequest;
  request.spec = { ...request.spec };
  request.spec.expirationSeconds ??= EXPIRATION_SECONDS_DEFAULT;
}

/** Fills in the service account and the token's recipients (`audiences`) before admission validates them. */
export function completeTokenRequest(
  { metadata, spec = {} }: TokenRequest,
  { server, info }: RequestContext,
): void {
  metadata.name ||= info.name;
  metadata.namespace ||= info.namespace;
  metadata.uid ||= server.lookup('', 'serviceaccounts', info.namespace, info.name)?.metadata.uid as string;
  metadata.creationTimestamp = rfc3339(server.sim.now);
  if (!spec.audiences?.length) spec.audiences = [SERVICE_ACCOUNT_ISSUER];
}

/** Returns the TokenRequest with a new token in `status`. Throws if the request is invalid. */
export async function issueToken(
  context: RequestContext,
  body: KubeObject,
  accounts: Resource,
): Promise<KubeObject> {
  const { server, info } = context;
  const { metadata, spec = {} } = body as TokenRequest;
  const { namespace, name } = info;
  for (const field of ['name', 'namespace'] as const)
    if (metadata[field] !== info[field])
      throw (await loadErrors(server)).accountMismatch(field, metadata, name);
  const account = await server.storage.get(accounts, namespace, name);
  const uid = account.metadata.uid as string;
  if (metadata.uid && metadata.uid !== uid)
    throw (await loadErrors(server)).accountUidMismatch(metadata.uid, uid, name);
  const audiences = spec.audiences as readonly string[];
  const { expirationSeconds = EXPIRATION_SECONDS_DEFAULT, boundObjectRef = null } = spec;
  if (expirationSeconds < EXPIRATION_SECONDS_MIN || expirationSeconds > EXPIRATION_SECONDS_MAX)
    throw (await loadErrors(server)).wrongDuration(expirationSeconds);
  const bound = boundObjectRef ? await boundObject(context, boundObjectRef) : {};
  const extended =
    bound.pod !== undefined &&
    expirationSeconds === WARN_ONLY_SECONDS &&
    audiences.every((audience) => audience === SERVICE_ACCOUNT_ISSUER);
  const sign = server.tokens.issue(
    { namespace, name, uid },
    audiences,
    extended ? EXTENDED_SECONDS : expirationSeconds,
    bound,
    extended ? expirationSeconds : undefined,
  );
  return {
    kind: 'TokenRequest',
    apiVersion: 'authentication.k8s.io/v1',
    metadata: { name, namespace, uid, creationTimestamp: rfc3339(server.sim.now) },
    spec: { audiences, expirationSeconds, boundObjectRef },
    status: statusOf(sign, rfc3339(micros(server.sim.now + seconds(expirationSeconds)))),
  } as KubeObject;
}

function statusOf(sign: () => string, expirationTimestamp: string): object {
  let token: string | undefined;
  return {
    get token() {
      return (token ??= sign());
    },
    expirationTimestamp,
  };
}

/** Looks up the object that the token is bound to, and returns the claims that identify it. */
async function boundObject(
  { server, info }: RequestContext,
  { kind, apiVersion, name, uid }: { kind: string; apiVersion: string; name: string; uid?: string },
): Promise<Pick<Claims['kubernetes.io'], 'node' | 'pod' | 'secret'>> {
  const resource =
    apiVersion === 'v1' && ['Node', 'Pod', 'Secret'].includes(kind) && `${kind.toLowerCase()}s`;
  if (!resource) throw (await loadErrors(server)).unsupportedBoundKind(apiVersion, kind);
  const object = server.lookup<KubeObject>('', resource, kind === 'Node' ? '' : info.namespace, name);
  if (!object) throw notFound({ group: '', resource }, name);
  if (uid && uid !== object.metadata.uid) throw (await loadErrors(server)).boundUidMismatch(kind, name, uid);
  if (kind !== 'Pod') return { [kind.toLowerCase()]: reference(object) };
  const { nodeName, serviceAccountName } = (object as Pod).spec;
  if (serviceAccountName !== info.name) throw (await loadErrors(server)).podOfOtherAccount(info.name);
  const node = nodeName ? server.lookup<KubeObject>('', 'nodes', '', nodeName) : undefined;
  return { ...(nodeName && { node: node ? reference(node) : { name: nodeName } }), pod: reference(object) };
}

const reference = ({ metadata }: KubeObject): { name: string; uid: string } => ({
  name: metadata.name as string,
  uid: metadata.uid as string,
});
