/** Types for the simulated servers that webhook configurations point to. */
import type { KubeObject } from '../../api/object.ts';
import type { AdmissionRequest } from './hooks.ts';

/**
 * The body that the API server sends to a webhook. It uses the first of the webhook's `admissionReviewVersions` that it
 * supports. The webhook's answer has a `response` instead of the `request`.
 */
export interface AdmissionReview {
  readonly kind: 'AdmissionReview';
  readonly apiVersion: 'admission.k8s.io/v1' | 'admission.k8s.io/v1beta1';
  readonly request: AdmissionRequest<KubeObject>;
}

/** A webhook's HTTP response. A body that isn't a string is sent as JSON. */
export interface WebhookAnswer {
  /** The HTTP status code. Defaults to 200. */
  readonly status?: number;
  readonly body: unknown;
}

export interface WebhookServer<Review = AdmissionReview> {
  /**
   * Where the server listens: `127.0.0.1:9443`, or `hook.default.svc:443` for a Service. If that Service has
   * a selector, the server only responds while the selector matches a ready Pod.
   */
  readonly address: string;
  /** The CA that signed the server's certificate. If set, a configuration's `caBundle` must equal it. */
  readonly caBundle?: string;
  /** Answers a POST. `path` is what follows the address, with the query. */
  post(path: string, review: Review): WebhookAnswer | Promise<WebhookAnswer>;
}
