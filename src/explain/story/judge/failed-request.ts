/** The verdict if the Pod is ready, but a request to its Service fails. */
import { declaredPorts } from '../../../engine/api/declared-ports.ts';
import type { Container, Pod, Service } from '../../../engine/api/generated/core-v1.ts';
import { isStandIn } from '../../../engine/containerd/images/image-programs.ts';
import { type Cause, cause } from '../../why/causes/cause.ts';
import type { Outcome } from '../outcome.ts';
import { selects } from '../service.ts';
import type { ServiceRequest } from '../story.ts';
import type { TimedFinding } from './finding.ts';

export function failedRequest({ service, request, family }: Outcome): TimedFinding | undefined {
  const pod = family.pods[0]?.last;
  if (!service || !request || !pod || request.outcome === 'answered') return undefined;
  const refusal = causeOfRefusal(service, pod, request);
  const isRefused = request.outcome === 'refused' || request.outcome === 'no endpoints';
  return {
    obstacle: 'service',
    label: request.outcome,
    message: `${request.address}:${request.port}: ${isRefused ? 'Connection refused' : 'Connection timed out'}`,
    causes: [refusal ?? cause('unexplained')],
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
  const { outcome, targetPort = 0, policy } = request;
  if (outcome === 'timed out' && policy)
    return cause('network policy', { name: policy, value: String(targetPort) });
  if (outcome === 'refused') {
    const { containers } = pod.spec;
    const owner = containers.find((each) => declaredPorts(each).includes(targetPort));
    const isSlow = ({ image = '', command = [], args = [] }: Container): boolean =>
      isStandIn(image) || /\bsleep\b/.test([...command, ...args].join(' '));
    if (owner && isSlow(owner)) return cause('not listening', { value: String(targetPort) });
    const to = containers
      .flatMap(({ ports = [] }) => ports)
      .find((each) => each.containerPort !== targetPort)
      ?.containerPort.toString();
    const isGuess = to !== undefined && !owner && containers.some(({ image = '' }) => isStandIn(image));
    if (isGuess) return cause('undeclared port', { ...about(targetPort), to, isGuess });
    return to === undefined && containers.some(({ image = '' }) => isStandIn(image))
      ? cause('not listening', { value: String(targetPort) })
      : cause('wrong port', { ...about(targetPort), to });
  }
  if (request.outcome !== 'no endpoints') return undefined;
  const target = service.spec?.ports?.find(({ port }) => port === request.port)?.targetPort;
  return pod.status?.phase === 'Succeeded' ? cause('no server') : cause('no port name', about(target));
}
