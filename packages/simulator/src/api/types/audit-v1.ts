/** The audit log's own API, audit.k8s.io/v1. Source: k8s.io/apiserver/pkg/apis/audit/v1/types.go. */

/** How much of a request is logged. Source: apiserver/pkg/apis/audit/v1/types.go. */
export type AuditLevel = 'None' | 'Metadata' | 'Request' | 'RequestResponse';
/** The stage of a request that an audit event is about. */
export type AuditStage = 'RequestReceived' | 'ResponseStarted' | 'ResponseComplete' | 'Panic';

/** A rule of an audit policy. Anything you leave out matches every request. */
export interface AuditRule {
  readonly level: AuditLevel;
  readonly users?: readonly string[];
  readonly userGroups?: readonly string[];
  readonly verbs?: readonly string[];
  /**
   * Each of the `resources` is a plural such as `pods`, or has the form `pods/status`, `pods/*`, `*\/status` or `*`.
   */
  readonly resources?: readonly {
    readonly group?: string;
    readonly resources?: readonly string[];
    readonly resourceNames?: readonly string[];
  }[];
  readonly namespaces?: readonly string[];
  readonly nonResourceURLs?: readonly string[];
  readonly omitStages?: readonly AuditStage[];
}

/**
 * An audit policy (audit.k8s.io/v1). The first rule that matches a request decides what's logged. If none does, nothing
 * is.
 */
export interface AuditPolicy {
  readonly rules: readonly AuditRule[];
  readonly omitStages?: readonly AuditStage[];
}

/** An event in the audit log (audit.k8s.io/v1). */
export interface AuditEvent {
  readonly kind: 'Event';
  readonly apiVersion: 'audit.k8s.io/v1';
  readonly level: AuditLevel;
  readonly auditID: string;
  readonly stage: AuditStage;
  readonly requestURI: string;
  readonly verb: string;
  readonly user: unknown;
  readonly impersonatedUser?: unknown;
  readonly sourceIPs: readonly string[];
  readonly userAgent?: string;
  readonly objectRef?: unknown;
  readonly responseStatus?: unknown;
  readonly requestObject?: unknown;
  readonly responseObject?: unknown;
  readonly requestReceivedTimestamp: string;
  readonly stageTimestamp: string;
  readonly annotations?: Readonly<Record<string, string>>;
}
