/** The types of the server and the request, as filters and handlers see them. */

import type { ApiRequest, ApiResponse } from '../../api/client/client.ts';
import type { ObjectLister } from '../../api/client/object-lister.ts';
import type { CustomResourceDefinition } from '../../api/generated/apiextensions-v1.ts';
import type { DeepReadonly, KubeObject } from '../../api/object.ts';
import type { AuditEvent, AuditPolicy, AuditStage } from '../../api/types/audit-v1.ts';
import type { AdmissionChain, AdmissionContext } from '../../plugin-api/admission/admission.ts';
import type {
  Authorizer,
  AuthorizerAttributes,
  AuthorizerVerdict,
} from '../../plugin-api/authorization/authorizer.ts';
import type { UserInfo } from '../../plugin-api/authorization/user-info.ts';
import type { RandomStream } from '../../sim/random.ts';
import type { Simulation } from '../../sim/simulation.ts';
import type { Step } from '../../sim/step.ts';
import type { Emit, Trace } from '../../trace/trace.ts';
import type { TokenIssuer } from '../auth/token-issuer.ts';
import type { Connection } from '../authenticators/authenticator.ts';
import type { Codec } from '../decoding/codec.ts';
import type { Storage } from '../storage/storage.ts';
import type { StoredResource } from '../storage/stored-resource.ts';
import type { WatchCache } from '../watch-cache.ts';
import type { RequestInfo } from './request-info.ts';
import type { RequestTotals } from './request-totals.ts';

/** Builds the audit event for a stage, or returns undefined if the policy omits that stage. */
export type Auditor = (stage: AuditStage, response?: ApiResponse) => AuditEvent | undefined;

/** Looks up the kinds that registry.ts doesn't list: rarer built-in kinds, and custom or aggregated ones. */
export interface MoreKinds {
  find(group: string, resource: string): StoredResource | undefined;
  findKind(apiVersion: string, kind: string): StoredResource | undefined;
  /** The custom resources that are served now. */
  custom(): readonly StoredResource[];
  /** The resources that aggregated API servers provide. */
  aggregated(): readonly (StoredResource & { readonly verbs?: readonly string[] })[];
  /** The definitions of the custom resources. */
  definitions(): readonly DeepReadonly<CustomResourceDefinition>[];
}

/** The server, as its handlers see it. */
export interface Server extends ObjectLister {
  readonly sim: Simulation;
  readonly storage: Storage;
  readonly admission: AdmissionChain;
  readonly authorizers: readonly Authorizer[];
  readonly auditPolicy: AuditPolicy | undefined;
  readonly trace: Pick<Trace, 'paused' | 'events'>;
  readonly emit: Emit;
  readonly random: RandomStream;
  readonly tokens: TokenIssuer;
  readonly requestTotals: RequestTotals;
  /** The impersonation mode that last worked for each user (filters/impersonation.ts). */
  readonly impersonationModes: Map<string, string>;
  /** Like `authorize`, but first creates the built-in roles and bindings if the decision needs them. */
  decide(
    attributes: AuthorizerAttributes,
    onAsk?: (authorizer: Authorizer) => void,
  ): AuthorizerVerdict | Promise<AuthorizerVerdict>;
  authorize(attributes: AuthorizerAttributes): AuthorizerVerdict;
  /** Creates the built-in roles and bindings, if they don't exist yet. */
  makeRoles(): Promise<void>;
  /** Changes a stored object without authorization or admission. `resource` is the plural name. */
  amend<T extends KubeObject>(
    group: string,
    resource: string,
    stored: DeepReadonly<T>,
    change: (current: DeepReadonly<T>) => T | DeepReadonly<T>,
  ): Promise<void>;
  /** The kinds that registry.ts doesn't list. resources/more-kinds.ts sets this when a request needs one. */
  moreKinds?: MoreKinds;
  /** Called with the error of each failed request, so that unexpected errors can be logged. */
  failed?(error: unknown): void;
  nextRequest(): number;
  nextWatch(): number;
}

/** The storage for the request's resource. */
export interface RequestStorage extends Pick<Storage, 'get' | 'list' | 'create' | 'update' | 'delete'> {
  cache(resource: StoredResource): Pick<WatchCache, 'watch'>;
}

/** The state of one request. Each filter fills in what the later ones need. */
export interface RequestContext {
  readonly server: Server;
  readonly id: number;
  readonly request: ApiRequest;
  readonly connection: Connection;
  readonly info: RequestInfo;
  user: UserInfo;
  /** The real user, if `user` is impersonated. */
  impersonator?: UserInfo;
  /** Extra notes for the request's audit event. */
  readonly auditAnnotations: Record<string, string>;
  /** Builds the request's audit log entries. Only set if the server has an audit policy. */
  auditor?: Auditor;
  /** Decodes the request's body and formats its objects. */
  codec: Codec;
  /** The server's storage, or a wrapper if a webhook converts the resource's objects. */
  storage: RequestStorage;
  /** The messages to send in the response's Warning headers. */
  readonly warnings: string[];
  /** The simulated time, in microseconds, at which the request times out in admission. */
  deadline?: number;
  /** The step of the book that the request has reached. */
  step: Step;
  /** Emits an event about this request. */
  emit: AdmissionContext['emit'];
}
