/**
 * Types for custom admission hooks. Like a webhook, a hook receives an AdmissionReview request and returns a
 * verdict, with a JSON Patch if it mutates. So the same hook can serve a real cluster.
 * Source: k8s.io/api/admission/v1, k8s.io/api/admissionregistration/v1, 1.36.4.
 */

import type { LabelSelector, Pod } from '../../api/generated/core-v1.ts';
import type { DeepReadonly, KubeObject } from '../../api/object.ts';
import type { PatchOperation } from '../../api/patch/json-patch.ts';
import type { StatusDetails } from '../../api/status.ts';
import type { Operation } from '../../plugin-api/admission/admission.ts';

/** The requests that a hook is called for. */
export interface HookRule {
  readonly operations: readonly (Operation | '*')[];
  /** The API groups to match, where `''` is the core group. The default is all groups. */
  readonly apiGroups?: readonly string[];
  /** The API versions to match. The default is all versions. */
  readonly apiVersions?: readonly string[];
  /** Plural names, such as `pods`, `pods/status`, `pods/*` or `*`. */
  readonly resources: readonly string[];
  readonly scope?: 'Namespaced' | 'Cluster' | '*';
}

/** The `request` in an AdmissionReview (admission.k8s.io/v1). You can read it, but not change it. */
export interface AdmissionRequest<T extends KubeObject = Pod> {
  readonly uid: string;
  readonly kind: { readonly group: string; readonly version: string; readonly kind: string };
  readonly resource: { readonly group: string; readonly version: string; readonly resource: string };
  readonly subResource?: string;
  /** The kind in the original request, if the hook gets another version of it. */
  readonly requestKind: { readonly group: string; readonly version: string; readonly kind: string };
  readonly requestResource: { readonly group: string; readonly version: string; readonly resource: string };
  readonly requestSubResource?: string;
  /** The object's name. Empty if the API server still has to generate it. */
  readonly name: string;
  readonly namespace: string;
  readonly operation: Operation;
  readonly userInfo: {
    readonly username: string;
    readonly uid?: string;
    readonly groups: readonly string[];
    readonly extra?: Readonly<Record<string, readonly string[]>>;
  };
  /** The object that would be stored. It's null for DELETE, even though the type doesn't say so. */
  readonly object: DeepReadonly<T>;
  /** The object that's stored now. It's null for CREATE. */
  readonly oldObject: DeepReadonly<T> | null;
  readonly dryRun: boolean;
  readonly options: unknown;
}

/** The `response` in an AdmissionReview, without its uid. */
export interface ReviewResponse {
  readonly allowed: boolean;
  /** A JSON Patch for the object, which `patched` can create for you. Only mutating hooks can return one. */
  readonly patch?:
    | readonly (PatchOperation | (Omit<PatchOperation, 'op'> & { readonly op: string & {} }))[]
    | undefined;
  /** Why the hook rejects the request. Without a code of 400 or higher, the code is 400. */
  readonly status?:
    | {
        readonly code?: number;
        readonly message?: string;
        readonly reason?: string;
        readonly details?: StatusDetails;
      }
    | undefined;
  /** Warnings that kubectl shows. */
  readonly warnings?: readonly string[] | undefined;
  /** Notes for the audit log. Each key gets the hook's name as a prefix. */
  readonly auditAnnotations?: Readonly<Record<string, string>> | undefined;
}

/** The fields that every hook has. They say when it's called, and what happens if it fails. */
export interface HookSettings {
  /** A domain name with at least three parts, such as `add-team.example.com`. */
  readonly name: string;
  readonly rules: readonly HookRule[];
  /**
   * What happens if the hook fails: the request fails, too, or it continues without the hook. The default is `Fail`.
   */
  readonly failurePolicy?: 'Fail' | 'Ignore';
  /** How long the API server waits for the hook, from 1 to 30 seconds. The default is 10. */
  readonly timeoutSeconds?: number;
  /** Calls the hook only for objects in namespaces with these labels. */
  readonly namespaceSelector?: LabelSelector;
  /** Calls the hook only for objects with these labels. */
  readonly objectSelector?: LabelSelector;
  /** Calls the hook only if all of these CEL expressions are true. They can read `object`, `oldObject` and `request`. */
  readonly matchConditions?: readonly { readonly name: string; readonly expression: string }[];
  /**
   * Whether the hook has side effects. With `Some`, a dry run fails instead of calling it. The default is
   * `None`.
   */
  readonly sideEffects?: 'None' | 'NoneOnDryRun' | 'Some' | 'Unknown';
}

interface Hook<T extends KubeObject> extends HookSettings {
  /** Allows or rejects the request. It can return a promise. */
  review(request: AdmissionRequest<T>): ReviewResponse | Promise<ReviewResponse>;
}

/**
 * A hook that can change objects, like a mutating webhook. Its objects are Pods, unless you choose another type for
 * `T`.
 */
export interface MutatingHook<T extends KubeObject = Pod> extends Hook<T> {
  /**
   * With `IfNeeded`, the hook is called again if a later hook or plugin has changed the object. The default is `Never`.
   */
  readonly reinvocationPolicy?: 'Never' | 'IfNeeded';
}

/** A hook that allows or rejects objects, like a validating webhook. It gets the object after all changes. */
export interface ValidatingHook<T extends KubeObject = Pod> extends Hook<T> {}

/**
 * A hook that runs in a server of its own. The API server sends it an AdmissionReview over HTTP, and expects one back. The
 * fields are those of a webhook in a ValidatingWebhookConfiguration.
 */
export interface ValidatingWebhook extends HookSettings {
  /**
   * The server's address, such as `http://localhost:9443/check`. It has to be on the machine that runs the program. A real
   * API server insists on HTTPS.
   */
  readonly clientConfig: { readonly url: string };
}

/**
 * A mutating hook in a server of its own. It's like a ValidatingWebhook, but can return a base64-encoded
 * patch.
 */
export interface MutatingWebhook extends ValidatingWebhook, Pick<MutatingHook, 'reinvocationPolicy'> {}
