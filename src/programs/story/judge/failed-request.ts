/** The verdict if the Pod is ready, but a request to its Service fails. */
import { code, series } from '../../why/words.ts';
import type { Outcome } from '../outcome.ts';
import { selects } from '../service.ts';
import type { StoryVerdict } from '../verdict.ts';

export function failedRequest({ run, service, request, family }: Outcome): StoryVerdict | undefined {
  const pod = family.pods[0]?.last;
  if (!service || !request || !pod || request.outcome === 'answered') return undefined;
  const isRefused = request.outcome === 'refused' || request.outcome === 'no endpoints';
  const verdict = (reason: string, fix: string, blame: StoryVerdict['blame'] = 'mistake'): StoryVerdict => ({
    obstacle: 'service',
    blame,
    label: request.outcome,
    message: `${request.address}:${request.port}: ${isRefused ? 'Connection refused' : 'Connection timed out'}`,
    reason,
    fix,
    at: request.endedAt,
  });
  const wanted = Object.entries(service.spec?.selector ?? {}).filter(
    ([key, value]) => pod.metadata.labels?.[key] !== value,
  );
  if (!selects(service, pod))
    return verdict(
      `The Service selects Pods with ${series(wanted.map((label) => code(label.join('='))))}, and this Pod doesn't have that.`,
      "If the Service is meant for this Pod, make its `selector` match the Pod's labels.",
    );
  const target = service.spec?.ports?.find(({ port }) => port === request.port)?.targetPort;
  if (request.outcome === 'no endpoints')
    return pod.status?.phase === 'Succeeded'
      ? verdict(
          'The Pod has finished, so the Service has nowhere to send the request.',
          'A Service needs Pods that keep running.',
        )
      : verdict(
          `No container has a port called ${code(target)}.`,
          "Make `targetPort` match a port's name, or use its number.",
        );
  if (request.outcome === 'refused')
    return verdict(
      `The request reached the Pod, but nothing there listens on port ${request.targetPort}.`,
      'Set `targetPort` to the port that the program listens on. `containerPort` alone opens nothing.',
    );
  return run.all('NetworkPolicy').length > 0
    ? verdict(
        "We sent the request from a node, and a NetworkPolicy doesn't let that through.",
        'That may be what you want. If not, add a rule for the client.',
      )
    : verdict('The request got no answer.', 'Try it on a real cluster.', 'not simulated');
}
