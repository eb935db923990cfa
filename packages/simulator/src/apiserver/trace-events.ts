/** The API server's trace events: first a request's events, in the order they occur, then watch events. */

import type { ClientCertificate } from '../api/client/client.ts';
import type { KubeObject } from '../api/object.ts';
import type { PatchOperation } from '../api/patch/json-patch.ts';
import type { ReasonCause } from '../api/status.ts';
import type { AuditEvent } from '../api/types/audit-v1.ts';

/** A request's number, the same in all events about it. */
type RequestId = number;

/** A field that a CEL expression has read. */
export interface FieldRead {
  /** The path to the field, such as `['object', 'spec', 'containers', 0, 'image']`. */
  readonly path: readonly (string | number)[];
  /** The value as a short text. It's left out if there's no such field. */
  readonly value?: string;
}

export interface ApiServerEvents {
  'request.received': {
    readonly request: RequestId;
    readonly verb: string;
    readonly method: string;
    readonly path: string;
    readonly resource: string;
    readonly name?: string;
    /** The credentials that came with the request. A token is a password, so the trace doesn't have its text. */
    readonly certificate?: ClientCertificate;
    readonly hasToken?: boolean;
  };
  'request.authenticated': {
    readonly request: RequestId;
    readonly user: string;
    readonly groups: readonly string[];
  };
  'request.audited': {
    readonly request: RequestId;
    readonly stage: string;
    readonly user: string;
    readonly impersonatedUser?: string;
    readonly verb: string;
    readonly resource: string;
    readonly name?: string;
    readonly code?: number;
    /** Notes from filters and plugins, such as authorization.k8s.io/reason. Only the last stage has them. */
    readonly annotations?: Readonly<Record<string, string>>;
    /** The entry in the audit log, if the audit policy asks for one. */
    readonly event?: AuditEvent;
  };
  'request.classified': {
    readonly request: RequestId;
    readonly flowSchema: string;
    readonly priorityLevel: string;
  };
  'request.authorized': {
    readonly request: RequestId;
    readonly allowed: boolean;
    readonly reason: string;
    /** Each authorizer's decision, by name, in the order that they're asked. */
    readonly decisions: Readonly<Record<string, 'Allow' | 'Deny' | 'NoOpinion' | 'Error' | 'NotAsked'>>;
    /** The user that the client acts as, with `--as`. */
    readonly impersonated?: { readonly name: string; readonly groups: readonly string[] };
  };
  'object.decoded': { readonly request: RequestId; readonly object: unknown };
  'object.defaulted': { readonly request: RequestId; readonly before: unknown; readonly object: unknown };
  /** The API server has sent an AdmissionReview to a webhook. */
  'hook.called': {
    readonly request: RequestId;
    readonly plugin: string;
    readonly hook: string;
    readonly review: unknown;
  };
  /** The response of a hook that runs in its own server, or the reason why there was none. */
  'hook.answered': {
    readonly request: RequestId;
    readonly hook: string;
    readonly url: string;
    readonly status?: number;
    readonly body?: unknown;
    readonly failure?: string;
  };
  /** A hook or a plugin has returned a warning, or a hook has added an annotation to the audit log. */
  'hook.remarked': {
    readonly request: RequestId;
    readonly hook: string;
    readonly message: string;
    readonly isWarning: boolean;
  };
  /** A custom admission hook has called a method of the simulated cluster. */
  'hook.queried': { readonly hook: string; readonly call: string };
  /**
   * A webhook or policy was skipped, because it doesn't match the request or has no params. Mismatches aren't
   * traced for the many requests from the cluster's own components.
   */
  'admission.skipped': { readonly request: RequestId; readonly name: string; readonly reason: string };
  /** A policy's result for one binding and one parameter object. */
  'policy.evaluated': {
    readonly request: RequestId;
    readonly policy: string;
    /** The outcome. `ignored` means that the policy failed, but didn't reject the request. */
    readonly result: 'not matched' | 'allowed' | 'audited' | 'warned' | 'denied' | 'failed' | 'ignored';
    readonly message?: string;
    /** The message of an evaluation error, without the expression's text. */
    readonly reason?: string;
    /** The name of the missing field, if reading it caused the error. */
    readonly missingKey?: string;
    /** The warnings that the policy added to the response. */
    readonly warnings?: readonly string[];
    readonly object?: unknown;
    /** The first expression that was false, or had an error. */
    readonly expression?: string;
    /** The fields that `expression` read, or that the whole policy read if `expression` is unset. */
    readonly reads?: readonly FieldRead[];
    /** The fields that the match conditions read. Only set if the policy flagged or changed the object. */
    readonly conditionReads?: readonly FieldRead[];
    /** Whether `reads` was truncated. */
    readonly hasMoreReads?: true;
    /** The operation of a mutating policy's JSON patch that couldn't be applied. */
    readonly unapplied?: PatchOperation;
  };
  'admission.mutated': {
    readonly request: RequestId;
    readonly plugin: string;
    readonly hook?: string;
    /** The binding that applied the policy, if `hook` is a policy. */
    readonly binding?: string;
    readonly before: unknown;
    readonly object: unknown;
    readonly patch: readonly PatchOperation[];
    /** The patch exactly as the webhook returned it. `patch` is its effect on the object. */
    readonly returned?: readonly PatchOperation[];
  };
  /** A mutating plugin was disabled, or a custom plugin left the object unchanged. */
  'admission.passed': { readonly request: RequestId; readonly plugin: string; readonly isDisabled: boolean };
  /** A webhook or policy has changed the object, so the mutating plugins run a second time. */
  'admission.reinvoked': { readonly request: RequestId };
  'admission.failed': {
    readonly request: RequestId;
    readonly plugin: string;
    readonly hook?: string;
    readonly message: string;
    /** The message without the webhook's name. */
    readonly reason?: string;
    readonly ignored: boolean;
    /** The operation of a webhook's patch that couldn't be applied or decoded, and the object at that point. */
    readonly unapplied?: {
      readonly operation: PatchOperation;
      readonly object: unknown;
      /** Whether the operation has a number or a boolean where a string is required. */
      readonly needsQuotes?: boolean;
    };
  };
  'object.validated': {
    readonly request: RequestId;
    readonly causes: readonly ReasonCause[];
    /** The custom validating hooks and plugins, which only run if the object is valid. */
    readonly ownChecks?: readonly { readonly plugin: string; readonly hook?: string }[];
  };
  'admission.validated': {
    readonly request: RequestId;
    readonly plugin: string;
    readonly hook?: string;
    /** The binding that applied the policy, if `hook` is a policy. */
    readonly binding?: string;
    readonly allowed: boolean;
    readonly message?: string;
    /** A denial's message, without the webhook's or the object's name. It's empty if a webhook gave no reason. */
    readonly reason?: string;
  };
  /** The API server has tried to connect to a kubelet, for a log, exec, attach or port-forward. */
  'kubelet.called': {
    readonly request: RequestId;
    readonly pod: string;
    /** The container's name, or `''` for a port-forward. */
    readonly container: string;
    readonly node: string;
    /** The kubelet's address, such as `172.18.0.3:10250`. */
    readonly address: string;
    readonly path: string;
    readonly protocol: 'HTTPS' | 'WebSocket' | 'SPDY';
    readonly outcome: 'connected' | 'refused' | 'timed out';
    /** How long the connection attempt took. */
    readonly micros: number;
  };
  /** The API server has started to proxy a stream between a client and a kubelet. */
  'stream.opened': { readonly request: RequestId; readonly pod: string };
  'stream.closed': {
    readonly request: RequestId;
    readonly pod: string;
    /** A command's exit code, if it has reached the API server. */
    readonly exitCode?: number;
    /** The component whose failure ended the stream. */
    readonly lost?: 'node' | 'kubelet' | 'containerd' | 'kube-apiserver';
  };
  'response.sent': {
    readonly request: RequestId;
    readonly status: number;
    readonly reason?: string;
    readonly message?: string;
    readonly warnings?: readonly string[];
  };
  'watch.opened': {
    readonly watch: number;
    readonly path: string;
    readonly watcher: string;
    readonly resourceVersion: string;
    readonly fieldSelector?: string;
    readonly labelSelector?: string;
  };
  'watch.sent': {
    readonly watch: number;
    readonly watcher: string;
    readonly type: string;
    readonly object: KubeObject;
  };
  'watch.closed': { readonly watch: number; readonly watcher: string };
}
