/**
 * Admission can change or reject a write after it has been authorized. A plugin is compiled into the API server,
 * while a hook (hooks.ts) runs outside it.
 * Source: k8s.io/apiserver/pkg/admission/interfaces.go.
 */
import type { DeepReadonly, KubeObject } from '../../api/object.ts';
import { forbidden, type StatusError } from '../../api/status.ts';
import type { RandomStream } from '../../sim/random.ts';
import type { Simulation } from '../../sim/simulation.ts';
import type { Step } from '../../sim/step.ts';
import type { EventData, EventKind } from '../../trace/events.ts';
import type { AuthorizerAttributes, AuthorizerVerdict } from '../authorization/authorizer.ts';
import type { UserInfo } from '../authorization/user-info.ts';

/** The operation of a request, as admission names it. */
export type Operation = 'CREATE' | 'UPDATE' | 'DELETE' | 'CONNECT';

/** What admission needs to know about a resource. */
export interface AdmissionResource {
  /** The API group, or `''` for the core group. */
  readonly group: string;
  readonly version: string;
  /** The plural name, such as `pods`. */
  readonly resource: string;
  readonly kind: string;
  /** Fills in an object's defaults. */
  defaults?(draft: KubeObject): void;
}

/** A read-only view of a request that would change what's stored. */
export interface AdmissionAttributes<T = KubeObject> {
  readonly operation: Operation;
  readonly resource: AdmissionResource;
  /**
   * Set only if the request was converted to another API version for an admission rule.
   * For example, the client sent `v1` (`requested`), but the rule needs `v2` (`resource`).
   */
  readonly requested?: AdmissionResource;
  /** A subresource such as `status` or `binding`, or empty. */
  readonly subresource: string;
  /** Empty if the object doesn't have a namespace. */
  readonly namespace: string;
  /** The object's name. It's empty if the API server still has to generate the name. */
  readonly name: string;
  readonly user: UserInfo;
  /** The object that would be stored. It's undefined for DELETE. */
  readonly object: DeepReadonly<T> | undefined;
  /** The object that's stored now. It's undefined for CREATE. */
  readonly oldObject: DeepReadonly<T> | undefined;
  readonly dryRun: boolean;
  /** The request's CreateOptions, UpdateOptions or DeleteOptions. */
  readonly options?: Readonly<Record<string, unknown>>;
}

/** A request whose `object` can be changed. */
export interface MutableAttributes<T = KubeObject> extends Omit<AdmissionAttributes<T>, 'object'> {
  readonly object: T;
}

/** What an admission plugin can use. */
export interface AdmissionContext {
  readonly server: {
    readonly sim: Simulation;
    readonly random: RandomStream;
    /** Gets an object from the API server's cache. `resource` is the plural name, such as `pods`. */
    lookup<T extends KubeObject>(
      group: string,
      resource: string,
      namespace: string,
      name: string,
    ): T | undefined;
    /** All objects of a kind, or those in one namespace. */
    list<T extends KubeObject>(group: string, resource: string, namespace?: string): readonly T[];
    /** Changes a stored object without running admission. After a conflict, `change` is called again. */
    amend<T extends KubeObject>(
      group: string,
      resource: string,
      stored: DeepReadonly<T>,
      change: (current: DeepReadonly<T>) => T | DeepReadonly<T>,
    ): Promise<void>;
    /** Asks the API server's authorizers, such as RBAC, whether a user is allowed to do something. */
    authorize(attributes: AuthorizerAttributes): AuthorizerVerdict;
  };
  /** Push a message onto this list to add a warning to the response. */
  readonly warnings: string[];
  /** Set a key here to add an annotation to the request's entry in the audit log. */
  readonly auditAnnotations: Record<string, string>;
  /** Converts an editable object (a draft) to the form that the API server stores and sends to clients. */
  readonly codec?: {
    finished(draft: KubeObject, kind: Pick<AdmissionResource, 'group' | 'version' | 'kind'>): KubeObject;
  };
  /** When the request times out, on the cluster's clock. */
  readonly deadline?: number | undefined;
  /** The textbook step (1 to 23) that the request is in now. */
  step: Step;
  /**
   * Records a trace event about this request. If you don't pass a step, the event gets the current `step`.
   */
  emit<K extends EventKind>(
    kind: K,
    ...said: [data: Omit<EventData[K], 'request'>] | [step: Step, data: Omit<EventData[K], 'request'>]
  ): void;
}

/**
 * An admission plugin, which runs inside the API server. `admit` can change `object` directly. Both `admit`
 * and `validate` can reject the request by throwing a StatusError.
 * A custom plugin with a new name runs last. One with a built-in plugin's name runs in that plugin's place.
 */
export interface AdmissionPlugin {
  readonly name: string;
  /** Whether the plugin handles this request. */
  handles(attributes: AdmissionAttributes, context: AdmissionContext): boolean;
  admit?(attributes: MutableAttributes, context: AdmissionContext): void | Promise<void>;
  validate?(attributes: AdmissionAttributes, context: AdmissionContext): void | Promise<void>;
}

/** All admission plugins and hooks, in order. The methods throw a StatusError to reject a request. */
export interface AdmissionChain {
  /** The names of the validating custom plugins and custom hooks. The trace lists them. */
  readonly ownChecks?: readonly { readonly plugin: string; readonly hook?: string }[];
  /**
   * Whether the chain has custom plugins or custom mutating hooks. Custom code could put anything in an
   * object, so the API server checks the shape of a changed object again.
   */
  readonly readersCode?: boolean;
  /** The names of the built-in plugins that are switched off. */
  readonly disabled?: readonly string[];
  /** Runs all mutating plugins and hooks. Returns the final, read-only object, or undefined for DELETE. */
  admit(attributes: AdmissionAttributes, context: AdmissionContext): Promise<KubeObject | undefined>;
  validate(attributes: AdmissionAttributes, context: AdmissionContext): Promise<void>;
}

/** Whether the request is for a `wanted` resource, such as `pods/binding` or `jobs.batch`. */
export function concerns(
  { resource, subresource }: AdmissionAttributes,
  ...wanted: readonly string[]
): boolean {
  const group = resource.group && `.${resource.group}`;
  return wanted.includes(`${resource.resource}${subresource && `/${subresource}`}${group}`);
}

/** Creates the error that rejects a request. Source: k8s.io/apiserver/pkg/admission, `NewForbidden`. */
export function refused(attributes: AdmissionAttributes | MutableAttributes, why: string): StatusError {
  const metadata = attributes.object?.metadata;
  const name = attributes.name || metadata?.name || metadata?.generateName || 'Unknown';
  return forbidden(attributes.resource, name, why);
}
