/** Explains why a request to the story's Service fails although the Pod is ready. */
import { declaredPorts } from '@one-pod/simulator/api/declared-ports.ts';
import type { Container, Pod, Service } from '@one-pod/simulator/api/generated/core-v1.ts';
import { isStandIn } from '@one-pod/simulator/internal/containerd/images/image-programs.ts';
import { parseFieldPath } from '../../manifest/lines.ts';
import { createCause } from '../../why/causes/cause.ts';
import { type Clue, clue } from '../../why/causes/clue.ts';
import type { DocumentOutcome } from '../outcome.ts';
import { selects } from '../service.ts';
import type { ServiceRequest } from '../story.ts';
import type { StoryVerdict } from '../verdict.ts';

export function judgeFailedRequest({
  service,
  request,
  family,
  attempts,
}: DocumentOutcome): StoryVerdict | undefined {
  const pod = family.pods[0]?.last;
  if (!service || !request || !pod || request.outcome === 'answered') return undefined;
  const refusal = clueOfRefusal(service, pod, request);
  const isRefused = request.outcome === 'refused' || request.outcome === 'no endpoints';
  const document = attempts.findIndex(({ kind, name, stored }) =>
    refusal?.kind === 'network policy'
      ? kind === 'NetworkPolicy' && name === refusal.name
      : stored?.last.metadata.uid === service.metadata.uid,
  );
  return createCause({
    step: 24,
    title: 'A request to its Service fails',
    places: refusal?.name ? [{ document, path: parseFieldPath(refusal.field ?? '') }] : [],
    obstacle: 'service',
    label: request.outcome,
    quote: `${request.address}:${request.port}: ${isRefused ? 'Connection refused' : 'Connection timed out'}`,
    clues: [refusal ?? clue('unexplained')],
    at: request.endedAt,
  });
}

function clueOfRefusal(service: Service, pod: Pod, request: ServiceRequest): Clue | undefined {
  const about = (value: unknown) => ({
    object: 'Service',
    name: service.metadata.name,
    value: String(value),
  });
  const wanted = Object.entries(service.spec?.selector ?? {}).filter(
    ([key, value]) => pod.metadata.labels?.[key] !== value,
  );
  if (!selects(service, pod)) return clue('not selected', about(wanted.map((label) => label.join('='))));
  const { outcome, targetPort = 0, policy } = request;
  if (outcome === 'timed out' && policy)
    return clue('network policy', { name: policy, value: String(targetPort) });
  if (outcome === 'refused') {
    const { containers } = pod.spec;
    const owner = containers.find((each) => declaredPorts(each).includes(targetPort));
    const isSlow = ({ image = '', command = [], args = [] }: Container): boolean =>
      isStandIn(image) || /\bsleep\b/.test([...command, ...args].join(' '));
    if (owner && isSlow(owner)) return clue('not listening', { value: String(targetPort) });
    const to = containers
      .flatMap(({ ports = [] }) => ports)
      .find((each) => each.containerPort !== targetPort)
      ?.containerPort.toString();
    const isGuess = to !== undefined && !owner && containers.some(({ image = '' }) => isStandIn(image));
    if (isGuess) return clue('undeclared port', { ...about(targetPort), to, isGuess });
    return to === undefined && containers.some(({ image = '' }) => isStandIn(image))
      ? clue('not listening', { value: String(targetPort) })
      : clue('wrong port', { ...about(targetPort), to });
  }
  if (request.outcome !== 'no endpoints') return undefined;
  const target = service.spec?.ports?.find(({ port }) => port === request.port)?.targetPort;
  return pod.status?.phase === 'Succeeded' ? clue('no server') : clue('no port name', about(target));
}
