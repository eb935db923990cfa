/** Extracts step 5's data from the trace: a request's credentials, and the user that they authenticated. */
import { certificateError } from '@one-pod/simulator/internal/apiserver/authenticators/x509.ts';
import { isFromReader, type TracedRequest } from '../../../../../explain/questions/requests.ts';
import { ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { indexRequestsByLabel } from '../gate/requests.ts';

export interface Certificate {
  readonly commonName: string;
  readonly organizations: readonly string[];
  readonly verdict: 'valid' | 'unknown authority' | 'expired';
}

export interface Facts {
  /** Whether the request creates a Pod. */
  readonly hasPod: boolean;
  readonly certificate?: Certificate;
  readonly token: 'none' | 'not checked' | 'valid' | 'invalid';
  /** The authenticated user. Undefined after a 401. */
  readonly user?: { readonly name: string; readonly groups: readonly string[] };
  /** Whether the request got a 403 after it was authenticated. */
  readonly isForbidden: boolean;
}

export const subjects = (run: Run): string[] => [...indexRequestsByLabel(run, labelOf).keys()];

export function read(run: Run, subject: string): Facts | undefined {
  const request = indexRequestsByLabel(run, labelOf).get(subject);
  return request && factsOf(request);
}

function factsOf({ received: { data, at }, events }: TracedRequest): Facts | undefined {
  const authenticated = ofKind(events, 'request.authenticated')[0]?.data;
  const status = ofKind(events, 'response.sent')[0]?.data.status;
  if (!authenticated && status !== 401) return undefined;
  const certificate: Certificate | undefined = data.certificate && {
    ...data.certificate,
    verdict: certificateError(data.certificate, at) ?? 'valid',
  };
  const checked = authenticated ? 'valid' : 'invalid';
  const token = certificate?.verdict === 'valid' ? 'not checked' : checked;
  return {
    hasPod: data.verb === 'create' && data.resource === 'pods',
    ...(certificate && { certificate }),
    token: data.hasToken ? token : 'none',
    isForbidden: status === 403,
    ...(authenticated && { user: { name: authenticated.user, groups: authenticated.groups } }),
  };
}

export function labelOf(request: TracedRequest): string | undefined {
  const facts = factsOf(request);
  // Skip requests that create a token, because they're only setup for a later request.
  if (!facts || (facts.user && request.received.data.resource === 'serviceaccounts/token')) return undefined;
  const { certificate, token, user } = facts;
  const sent = [
    certificate && (certificate.verdict === 'valid' ? 'certificate' : `certificate (${certificate.verdict})`),
    token !== 'none' && 'token',
  ].filter(Boolean);
  const credentials = sent.join(' and ') || 'no credentials';
  return `${isFromReader(request) ? 'yours' : request.client}: ${credentials} → ${user?.name ?? 401}`;
}
