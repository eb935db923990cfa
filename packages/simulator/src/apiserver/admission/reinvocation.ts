/**
 * Tracks whether mutating admission must run again because a policy or a webhook changed the object.
 * Source: k8s.io/apiserver/pkg/admission/reinvocation.go, 1.36.4.
 */
export interface Reinvocation {
  wanted: boolean;
  /** Whether the second pass is running. */
  second: boolean;
}
