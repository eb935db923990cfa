/**
 * kube-apiserver, the only component that talks to etcd. Requests pass through the handlers in handlers.ts, in the same
 * order as in the real server.
 */

import type { ApiRequest, ApiResponse, Watch } from '../api/client/client.ts';
import type { DeepReadonly, KubeObject } from '../api/object.ts';
import type { AuditPolicy } from '../api/types/audit-v1.ts';
import type { Etcd } from '../etcd/etcd.ts';
import type { AdmissionChain } from '../plugin-api/admission/admission.ts';
import type {
  Authorizer,
  AuthorizerAttributes,
  AuthorizerVerdict,
} from '../plugin-api/authorization/authorizer.ts';
import { coreObjects } from '../plugin-api/authorization/bootstrap-policy/bootstrap-policy.ts';
import type { RandomStream } from '../sim/random.ts';
import type { Simulation } from '../sim/simulation.ts';
import { type Micros, rfc3339 } from '../sim/time.ts';
import type { Emit, Trace } from '../trace/trace.ts';
import { TokenIssuer } from './auth/token-issuer.ts';
import type { Connection } from './authenticators/authenticator.ts';
import { authorizeBy } from './authorization.ts';
import { authorizersInOrder } from './authorizers/registry.ts';
import { fillSystemMetadata } from './endpoints/draft.ts';
import { handleRequest, handleWatch } from './handlers.ts';
import type { MoreKinds, Server } from './request/request-context.ts';
import type { RequestTotals } from './request/request-totals.ts';
import type { Resource } from './resource.ts';
import { findKind, findResource, resources } from './resources/registry.ts';
import { Storage } from './storage/storage.ts';
import type { StoredResource } from './storage/stored-resource.ts';

const RBAC = 'rbac.authorization.k8s.io';
/** The creationTimestamp of the built-in roles, which is when the simulation starts. */
const CREATED = rfc3339(0 as Micros);

export interface ApiServerOptions {
  readonly sim: Simulation;
  readonly trace: Trace;
  readonly etcd: Etcd;
  readonly admission: AdmissionChain;
  /** Decides what's written to the audit log. Without a policy, there's no audit log. */
  readonly auditPolicy?: AuditPolicy | undefined;
  /** Custom authorizers. They run just before RBAC. To replace a built-in authorizer, reuse its name. */
  readonly authorizers?: readonly Authorizer[];
  /** If true, the `admin`, `edit` and `view` roles start with rules. If false, a controller adds rules. */
  readonly aggregatedRoles?: boolean;
}

export class ApiServer implements Server {
  readonly sim: Simulation;
  readonly storage: Storage;
  admission!: AdmissionChain;
  readonly trace: Trace;
  readonly emit: Emit;
  readonly random: RandomStream;
  readonly tokens: TokenIssuer;
  readonly requestTotals: RequestTotals = new Map();
  readonly impersonationModes: Map<string, string> = new Map();
  authorizers!: readonly Authorizer[];
  readonly auditPolicy: AuditPolicy | undefined;
  moreKinds?: MoreKinds;
  declare failed?: (error: unknown) => void;
  readonly #aggregatedRoles: boolean;
  /**
   * Whether the built-in roles and bindings are in etcd yet. They're written when a request first needs them
   * all. Until then, RBAC uses a hard-coded subset.
   */
  rolesAreMade = false;
  #requests = 0;
  #watches = 0;

  constructor(options: ApiServerOptions) {
    const { sim, trace, etcd, admission, auditPolicy, authorizers, aggregatedRoles = false } = options;
    this.sim = sim;
    this.trace = trace;
    this.emit = trace.emitter('kube-apiserver');
    this.random = sim.random('kube-apiserver');
    this.storage = new Storage(sim, etcd, this.emit);
    this.tokens = new TokenIssuer(sim);
    this.auditPolicy = auditPolicy;
    this.use(admission, authorizers);
    for (const resource of resources) this.storage.cache(resource);
    this.#aggregatedRoles = aggregatedRoles;
  }

  /** Replaces the admission chain and the custom authorizers. */
  use(admission: AdmissionChain, authorizers: readonly Authorizer[] = []): void {
    this.admission = admission;
    this.authorizers = authorizersInOrder(authorizers, this.sim);
  }

  /** Authorizes a request. If the built-in roles aren't in etcd yet and could matter, creates them first. */
  decide(
    attributes: AuthorizerAttributes,
    onAsk?: (authorizer: Authorizer) => void,
  ): AuthorizerVerdict | Promise<AuthorizerVerdict> {
    const { group } = attributes;
    const asksAboutRoles =
      group === RBAC || group === 'authorization.k8s.io' || attributes.verb === 'impersonate';
    if (!asksAboutRoles) {
      const verdict = this.authorize(attributes, onAsk);
      if (verdict.decision === 'Allow' || this.rolesAreMade) return verdict;
    }
    return this.makeRoles().then(() => this.authorize(attributes, onAsk));
  }

  /** Writes the built-in roles and bindings to etcd, unless they're already there. */
  async makeRoles(): Promise<void> {
    if (this.rolesAreMade) return;
    const { wholeBootstrapPolicy } = await this.sim.load(
      () => import('../plugin-api/authorization/bootstrap-policy/whole-policy.ts'),
    );
    if (this.rolesAreMade) return;
    this.rolesAreMade = true;
    const random = this.sim.random('bootstrap-policy');
    for (const object of wholeBootstrapPolicy(CREATED, this.#aggregatedRoles)) {
      const resource = findKind(object.apiVersion, object.kind) as Resource;
      const metadata = { ...object.metadata, uid: random.uuid() };
      this.storage.load(resource, { ...object, metadata }, this.storage.revision);
    }
  }

  /** Adds defaults to the cluster's initial objects and stores them. This may modify the objects. */
  seed(objects: readonly KubeObject[]): void {
    for (const object of objects) {
      const resource = findKind(object.apiVersion, object.kind);
      if (!resource)
        throw new Error(`${object.apiVersion} ${object.kind} is no kind that the API server knows`);
      const draft = { ...object };
      resource.defaults?.(draft);
      const status = (draft as { status?: unknown }).status;
      resource.prepareForCreate?.(draft, rfc3339(this.sim.now), () => {}, object);
      resource.allocate?.(draft, this);
      if (status !== undefined) (draft as { status?: unknown }).status = status;
      resource.canonicalize?.(draft);
      draft.metadata = fillSystemMetadata(this, draft.metadata);
      this.storage.load(resource, draft);
    }
  }

  /** Handles a request. If the request is bad, returns an error response instead of throwing. */
  handle(request: ApiRequest, connection: Connection): Promise<ApiResponse> {
    return handleRequest(this, request, connection);
  }

  /** Opens a watch. Rejects with a StatusError if it is refused. */
  watch<T extends KubeObject>(request: ApiRequest, connection: Connection): Promise<Watch<T>> {
    return handleWatch(this, request, connection) as unknown as Promise<Watch<T>>;
  }

  /** Looks up an object in the watch cache. `resource` is the plural name, such as `namespaces`. */
  lookup<T extends KubeObject>(
    group: string,
    resource: string,
    namespace: string,
    name: string,
  ): T | undefined {
    if (group === RBAC && !this.rolesAreMade)
      return this.list<T>(group, resource).find(({ metadata }) => metadata.name === name);
    const declared = this.#find(group, resource);
    return declared && (this.storage.cached(declared, namespace, name) as T | undefined);
  }

  /** Lists objects from the watch cache. An empty `namespace` means all namespaces. */
  list<T extends KubeObject>(group: string, resource: string, namespace = '', node?: string): readonly T[] {
    if (group === RBAC && !this.rolesAreMade)
      return coreObjects(resource) as readonly KubeObject[] as readonly T[];
    const declared = this.#find(group, resource);
    return declared ? (this.storage.cachedList(declared, namespace, node) as T[]) : [];
  }

  async amend<T extends KubeObject>(
    group: string,
    resource: string,
    { metadata: { namespace = '', name = '' } }: DeepReadonly<T>,
    change: (current: DeepReadonly<T>) => T | DeepReadonly<T>,
  ): Promise<void> {
    const declared = this.#find(group, resource) as StoredResource;
    const changed = (current: KubeObject) => change(current as DeepReadonly<T>) as KubeObject;
    await this.storage.update(declared, namespace, name, changed);
  }

  #find = (group: string, resource: string): StoredResource | undefined =>
    findResource(group, resource) ?? this.moreKinds?.find(group, resource);

  authorize(attributes: AuthorizerAttributes, onAsk?: (authorizer: Authorizer) => void): AuthorizerVerdict {
    return authorizeBy(this.authorizers, attributes, this, onAsk);
  }

  nextRequest(): number {
    return ++this.#requests;
  }

  nextWatch(): number {
    return ++this.#watches;
  }
}
