/** The verdict if the Pod is ready, but a request to its Service fails. */
import type { Pod, Service } from '../../../engine/api/generated/core-v1.ts';
import { type Cause, cause } from '../../why/causes/cause.ts';
import type { Outcome } from '../outcome.ts';
import { selects } from '../service.ts';
import type { ServiceRequest } from '../story.ts';
import type { TimedFinding } from './finding.ts';

export function failedRequest({ run, service, request, family }: Outcome): TimedFinding | undefined {
  const pod = family.pods[0]?.last;
  if (!service || !request || !pod || request.outcome === 'answered') return undefined;
  const refusal = causeOfRefusal(service, pod, request);
  const isRefused = request.outcome === 'refused' || request.outcome === 'no endpoints';
  return {
    obstacle: 'service',
    label: request.outcome,
    message: `${request.address}:${request.port}: ${isRefused ? 'Connection refused' : 'Connection timed out'}`,
    causes: [refusal ?? cause(run.all('NetworkPolicy').length > 0 ? 'network policy' : 'unexplained')],
    at: request.endedAt,
  };
}

function causeOfRefusal(service: Service, pod: Pod, request: ServiceRequest): Cause | undefined {
  const about = (value: unknown) => ({
    object: 'Service',
    name: service.metadata.name,
    value: String(value),
  });
  const wanted = Object.entries(service.spec?.selector ?? {}).filter(
    ([key, value]) => pod.metadata.labels?.[key] !== value,
  );
  if (!selects(service, pod)) return cause('not selected', about(wanted.map((label) => label.join('='))));
  if (request.outcome === 'refused') return cause('wrong port', about(request.targetPort));
  if (request.outcome !== 'no endpoints') return undefined;
  const target = service.spec?.ports?.find(({ port }) => port === request.port)?.targetPort;
  return pod.status?.phase === 'Succeeded' ? cause('no server') : cause('no port name', about(target));
}
