import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** kubectl talks to the real API server, and hangs up on the impostor. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const isCreated = events.some(
    (event) => event.kind === 'etcd.put' && event.data.key === '/registry/pods/default/web',
  );
  if (!isCreated) return [{ passed: false, words: whyNotCreated(events) }];
  const isFooled = events.some((event) => event.kind === 'connection.opened' && event.data.proxy);
  return [
    { passed: true, words: 'kubectl creates the Pod on the real API server.' },
    {
      passed: !isFooled,
      words: isFooled
        ? 'kubectl sent your Secret to the impostor. It accepts any certificate, because it skips the check.'
        : 'It hangs up on the impostor.',
      outcome: 'kubectl trusts the real API server, and **hangs up on the impostor**.',
    },
  ];
}

function whyNotCreated(events: readonly TraceEvent[]): string {
  const run = events.find(
    (event): event is TraceEvent<'command.finished'> =>
      event.kind === 'command.finished' && event.data.line.includes('run web'),
  );
  const error = run?.data.stderr ?? '';
  if (error.includes('insecure flag'))
    return 'kubectl won’t trust a CA and skip the check at the same time. Keep only the CA.';
  if (error.includes('unable to read certificate-authority'))
    return 'kubectl can’t find that file. There are two: shop-ca.crt and staging-ca.crt.';
  const hasCaFile = events.some(
    (event) => event.kind === 'kubeconfig.loaded' && event.data.files?.[0]?.clusters.some(({ ca }) => ca),
  );
  if (error.includes('unknown authority'))
    return hasCaFile
      ? 'kubectl rejects the real API server, too. That CA didn’t sign the server’s certificate.'
      : 'kubectl rejects the real API server, too. Tell it which CA signed that server’s certificate.';
  return 'kubectl couldn’t create the Pod on the real API server. Its error says why.';
}
