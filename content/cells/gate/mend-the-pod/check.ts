import type { Pod, TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** The Pod is stored, with everything it was meant to have. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const put = events.find(
    (event) => event.kind === 'etcd.put' && event.data.key.startsWith('/registry/pods/default/'),
  );
  if (put?.kind !== 'etcd.put') return [{ passed: false, words: whyRefused(events) }];
  const { spec } = put.data.value as Pod;
  const [app] = spec.containers;
  const port = app?.ports?.find(({ containerPort }) => containerPort === 80);
  const isMounted = app?.volumeMounts?.some(
    ({ name, mountPath }) => name === 'data' && mountPath === '/data',
  );
  const asks = app?.resources?.requests?.memory === '128Mi';
  return [
    {
      passed: true,
      words: 'The Pod is stored.',
      outcome: 'the Pod passes validation, and **it’s stored** with everything it needs.',
    },
    {
      passed: port?.name !== undefined,
      words: port?.name
        ? 'Port 80 has a name.'
        : 'Port 80 doesn’t have a name anymore, but a Service might need one. Give it a shorter name instead.',
    },
    {
      passed: asks,
      words: asks
        ? 'The Pod still requests 128Mi of memory.'
        : 'The Pod doesn’t request 128Mi of memory anymore. Keep the request, and raise the limit instead.',
    },
    {
      passed: isMounted === true,
      words: isMounted
        ? 'The volume is mounted.'
        : 'The volume isn’t mounted anymore. Put the mount back, and check how its name is spelled.',
    },
    {
      passed: spec.restartPolicy === 'Always',
      words:
        spec.restartPolicy === 'Always'
          ? 'The container restarts whenever it exits.'
          : `With restartPolicy ${spec.restartPolicy}, the kubelet won’t always restart the container. Use Always.`,
    },
  ];
}

function whyRefused(events: readonly TraceEvent[]): string {
  const validated = events.findLast((event) => event.kind === 'object.validated');
  const fields =
    validated?.kind === 'object.validated' ? validated.data.causes.map(({ field }) => field) : [];
  return fields.length === 0
    ? 'The Pod didn’t get as far as validation. The error says why.'
    : `The API server rejected the Pod. It still objects to these fields: ${fields.join(', ')}.`;
}
