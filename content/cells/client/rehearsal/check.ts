import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** The Pod with a typo is refused, the good one would be created, and neither is stored. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const ids = events.flatMap((event) =>
    event.kind === 'request.sent' && event.actor === 'program' && event.data.method === 'POST'
      ? [event.data.request]
      : [],
  );
  const answers = ids.map((id) => {
    const sent = events.find((event) => event.kind === 'response.sent' && event.data.request === id);
    return sent?.kind === 'response.sent' ? sent.data : undefined;
  });
  const [typo, good] = answers;
  const stored = events.some(
    (event) => event.kind === 'etcd.put' && event.data.key.startsWith('/registry/pods/'),
  );
  if (!typo || !good)
    return [
      {
        passed: false,
        words:
          'The program should check both Pods, starting with the one that has the typo. Keep both calls to checkPod.',
      },
    ];
  return [
    {
      passed: good.status === 201,
      words:
        good.status === 201
          ? 'The API server accepts the valid Pod.'
          : good.status === 409
            ? 'The API server rejects the valid Pod, because the one with the typo was stored under the same name.'
            : `The API server doesn't understand the request: ${good.message ?? good.status}`,
    },
    {
      passed: typo.status === 400,
      words:
        typo.status === 400
          ? 'It rejects the Pod with the typo.'
          : typo.status === 201
            ? 'It accepts the Pod with the typo, and only sends a warning.'
            : "It didn't get as far as checking for the typo.",
    },
    {
      passed: !stored,
      words: stored ? 'A Pod was stored. This was only supposed to be a check.' : 'Neither Pod was stored.',
      outcome: 'the API server rejects the typo, accepts the other Pod, and **stores neither**.',
    },
  ];
}
