/**
 * The chain of filters that every request passes through before it reaches the resource's handler. The order
 * is the same as in the real server, but filters without a visible effect, such as CORS, are left out.
 * Source: k8s.io/apiserver/pkg/server/config.go, `DefaultBuildHandlerChain`.
 */

import type { ApiRequest, ApiResponse, Watch } from '../api/client/client.ts';
import type { WatchEvent } from '../api/object.ts';
import { ownValue } from '../api/own-value.ts';
import { StatusError } from '../api/status.ts';
import { Channel } from '../sim/channel.ts';
import { STEP, type Step } from '../sim/step.ts';
import { micros, seconds } from '../sim/time.ts';
import { audit, auditResponse } from './audit/audit.ts';
import { anonymous } from './authenticators/anonymous.ts';
import { bearerToken, type Connection } from './authenticators/authenticator.ts';
import { typedCodec } from './decoding/codec.ts';
import { codecFor } from './decoding/codec-for.ts';
import { create } from './defaulting-and-validation.ts';
import { get, list, watch } from './endpoints/handlers-read.ts';
import { patch } from './endpoints/patch.ts';
import { authentication } from './filters/with-authentication.ts';
import { authorization } from './filters/with-authorization.ts';
import { classify } from './request/flow-control.ts';
import type { RequestContext, Server } from './request/request-context.ts';
import { type RequestInfo, requestInfo } from './request/request-info.ts';
import { countRequest } from './request/request-totals.ts';
import type { Connect, Resource, Subresource } from './resource.ts';
import { findResource } from './resources/registry.ts';
import { buildErrorResponse, methodNotAllowed, noSuchPath, respond, toStatus } from './responses.ts';

/** Simulated time that each request spends in `handlerChain`. `RESPONSE_MICROS` is for sending the response. */
const CHAIN_MICROS = micros(300);
const RESPONSE_MICROS = micros(200);

/** One filter in the chain. It throws a StatusError to reject the request. */
type Link = (context: RequestContext) => void | Promise<void>;

const handlerChain: readonly Link[] = [
  requestReceived,
  requestDeadline,
  authentication,
  audit,
  impersonation,
  priorityAndFairness,
  authorization,
];

export async function handleRequest(
  server: Server,
  request: ApiRequest,
  connection: Connection,
): Promise<ApiResponse> {
  const context = newContext(server, request, connection);
  let response: ApiResponse;
  try {
    await runFilters(context);
    const { status, body, contentType } = await serve(context);
    response = respond(status, body, context.warnings, contentType);
  } catch (error) {
    server.failed?.(error);
    response = buildErrorResponse(error, context.warnings);
  }
  let encoded = response;
  const accept = request.headers?.accept;
  if (accept && /yaml|protobuf/.test(accept)) {
    const { encodeResponse } = await server.sim.load(() => import('./negotiation/media-types.ts'));
    ({ plain: response, encoded } = encodeResponse(request, response));
  }
  await server.sim.spend(RESPONSE_MICROS);
  recordResponse(context, response);
  return encoded;
}

export async function handleWatch(
  server: Server,
  request: ApiRequest,
  connection: Connection,
): Promise<Watch> {
  const context = newContext(
    server,
    request.query?.watch === 'true' ? request : { ...request, query: { ...request.query, watch: 'true' } },
    connection,
  );
  try {
    await runFilters(context);
    const { resource } = await route(context, find(context) ?? (await findMore(context)));
    const events = new Channel<WatchEvent>(server.sim, `watch ${request.path}`);
    return await watch(context, resource, events);
  } catch (error) {
    const status = toStatus(error);
    recordResponse(context, respond(status.code, status));
    throw error instanceof StatusError
      ? error
      : new StatusError(status.code, status.reason ?? '', status.message ?? '');
  }
}

function newContext(server: Server, request: ApiRequest, connection: Connection): RequestContext {
  const id = server.nextRequest();
  const context: RequestContext = {
    server,
    id,
    request,
    connection,
    info: requestInfo(request),
    user: anonymous,
    auditAnnotations: {},
    codec: typedCodec,
    storage: server.storage,
    warnings: [],
    step: STEP.authentication,
    emit(kind, first: unknown, second?: object) {
      if (server.trace.paused) return;
      const step = second ? (first as Step) : context.step;
      server.emit(kind, step, { request: id, ...(second ?? (first as object)) } as never);
    },
  };
  return context;
}

function runFilters(context: RequestContext, from = 0): Promise<void> {
  for (let index = from; index < handlerChain.length; index++) {
    const done = handlerChain[index]?.(context);
    if (done) return done.then(() => runFilters(context, index + 1));
  }
  return context.server.sim.spend(CHAIN_MICROS);
}

function requestReceived({ emit, info, request, connection: { certificate } }: RequestContext): void {
  emit('request.received', {
    verb: info.verb,
    method: request.method,
    path: request.path,
    resource: resourceLabel(info),
    ...(info.name && { name: info.name }),
    ...(certificate && { certificate: { ...certificate } }),
    ...(bearerToken(request) !== undefined && { hasToken: true }),
  });
}

/** Traces how a busy server would prioritize the request. Source: k8s.io/apiserver/pkg/server/filters/priority-and-fairness.go. */
function priorityAndFairness({ emit, user, info }: RequestContext): void {
  emit('request.classified', classify(user, info));
}

/** Handles `Impersonate-*` headers. They're rare, so the filter's code loads on demand. */
function impersonation(context: RequestContext): Promise<void> | undefined {
  for (const name in context.request.headers)
    if (name.startsWith('impersonate-')) return impersonate(context);
  return undefined;
}

async function impersonate(context: RequestContext): Promise<void> {
  const { server } = context;
  const filter = await server.sim.load(() => import('./filters/impersonation.ts'));
  await server.makeRoles();
  filter.impersonation(context);
}

/**
 * Sets the request's deadline: 34 seconds, or a minute to delete a collection. `?timeout` can shorten it.
 * Source: endpoints/filters/request_deadline.go, and `requestTimeoutUpperBound` in endpoints/handlers.
 */
function requestDeadline(context: RequestContext): Promise<void> | undefined {
  const { info, request, server } = context;
  context.deadline = server.sim.now + seconds(info.verb === 'deletecollection' ? 60 : 34);
  if (info.verb === 'watch' || !request.query?.timeout) return undefined;
  return server.sim.load(() => import('./decoding/timeout.ts')).then((part) => part.applyTimeout(context));
}

const reads: readonly string[] = ['get', 'list', 'watch'];

/** Calls the handler for the request's verb. Source: k8s.io/apiserver/pkg/endpoints/installer.go. */
async function serve(context: RequestContext): ReturnType<Connect> {
  const known = find(context) ?? (await findMore(context));
  if (!known) {
    const { serveNonResourcePath } = await context.server.sim.load(
      () => import('./discovery/non-resource.ts'),
    );
    return serveNonResourcePath(context);
  }
  const { resource, subresource } = await route(context, known);
  context.step = STEP.defaultingAndValidation;
  if (!context.request.typed && !reads.includes(context.info.verb))
    context.codec = await codecFor(context.request, context.server.sim);
  const { connect } = subresource ?? resource;
  if (connect) return connect(context, resource);
  switch (context.info.verb) {
    case 'get':
      return await (subresource?.get ?? get)(context, resource);
    case 'list':
      return await list(context, resource);
    case 'create':
      return await create(context, resource, subresource);
    case 'update': {
      const { put } = await context.server.sim.load(importPut);
      return put(context, resource, subresource);
    }
    case 'patch':
      return await patch(context, resource, subresource);
    case 'delete':
    case 'deletecollection': {
      const { deleteCollection, deleteOne } = await context.server.sim.load(
        () => import('./endpoints/delete.ts'),
      );
      return (context.info.verb === 'delete' ? deleteOne : deleteCollection)(context, resource);
    }
    default:
      throw methodNotAllowed();
  }
}

const importPut = () => import('./endpoints/put.ts');
const importMoreKinds = () => import('./resources/more-kinds.ts');

/** Finds the request's resource among the kinds that are always loaded. `findMore` searches the others. */
const find = ({ info }: RequestContext): Resource | undefined => findResource(info.group, info.resource);

async function findMore(context: RequestContext): Promise<Resource | undefined> {
  if (!context.info.isResourceRequest) return undefined;
  return (await context.server.sim.load(importMoreKinds)).findMore(context);
}

/** Resolves the request's resource and subresource. Throws a 404 or 405 for a wrong path or method. */
async function route(
  { info, request: { typed, query = {} }, server }: RequestContext,
  known: Resource | undefined,
): Promise<{ resource: Resource; subresource: Subresource | undefined }> {
  // A simple read by a cluster component (`typed`) doesn't need to load the resource's full definition.
  const isSimpleRead = typed && reads.includes(info.verb) && !(query.fieldSelector || info.subresource);
  const resource = known?.loadWhole && !isSimpleRead ? await server.sim.load(known.loadWhole) : known;
  if (!resource || resource.version !== info.version) throw noSuchPath();
  if (info.namespace && !resource.namespaced && info.resource !== 'namespaces') throw noSuchPath();
  const everyNamespace = resource.namespaced && !info.namespace && !info.path.includes('/namespaces/');
  // A kind that can only be created, such as Binding, has no path for one object or for all namespaces.
  if (resource.verbs?.join() === 'create' && (everyNamespace || (info.name && !info.fieldSelector)))
    throw noSuchPath();
  if (everyNamespace && info.verb !== 'list' && info.verb !== 'watch')
    throw info.name ? noSuchPath() : methodNotAllowed();
  const named = ownValue(resource.subresources, info.subresource);
  const subresource = named?.loadWhole ? await server.sim.load(named.loadWhole) : named;
  if (info.subresource && !subresource) throw noSuchPath();
  if (info.path.includes('%') || !info.path.endsWith(info.subresource))
    (await server.sim.load(() => import('./request/escaped-paths.ts'))).checkPath(info);
  const hasVerb = subresource
    ? supportsVerb(subresource, info.verb)
    : (info.name ? objectVerbs : collectionVerbs).includes(info.verb);
  if (!hasVerb || (resource.verbs && !resource.verbs.includes(info.verb))) throw methodNotAllowed();
  return { resource, subresource };
}

const collectionVerbs = ['list', 'create', 'deletecollection', 'watch'];
const objectVerbs = ['get', 'update', 'patch', 'delete', 'watch', 'list'];

function supportsVerb({ create: post, update: put, get: read, connect }: Subresource, verb: string): boolean {
  if (verb === 'get') return !!(read ?? put ?? connect);
  if (verb === 'create') return !!(post ?? connect);
  return !!put && (verb === 'update' || verb === 'patch');
}

function recordResponse(context: RequestContext, response: ApiResponse): void {
  const { reason, message, kind } = response.body as { reason?: string; message?: string; kind?: string };
  context.step = STEP.created;
  context.emit('response.sent', {
    status: response.status,
    ...(kind === 'Status' && reason && { reason }),
    ...(kind === 'Status' && message && { message }),
    ...(context.warnings.length > 0 && { warnings: [...context.warnings] }),
  });
  auditResponse(context, response);
  // The trace is paused while the cluster starts. Don't count those early requests.
  if (!context.server.trace.paused) countRequest(context.server.requestTotals, context.info, response.status);
}

/** Names a request's resource for the trace, such as `pods` or `pods/binding`. */
const resourceLabel = ({ resource, subresource, path }: RequestInfo): string =>
  resource === '' ? path : subresource ? `${resource}/${subresource}` : resource;
