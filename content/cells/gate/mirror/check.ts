import type { Pod, TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

const MIRROR = 'mirror.example.com/';

/** Each image has the mirror's name once, although the logger is added after the mirror's hook has run. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const put = events.find(
    (event) => event.kind === 'etcd.put' && event.data.key === '/registry/pods/default/nginx',
  );
  const containers = put?.kind === 'etcd.put' ? (put.data.value as Pod).spec.containers : [];
  const imageOf = (wanted: string): string =>
    containers.find(({ name }) => name === wanted)?.image ?? 'nothing';
  const first = events.find((event) => event.kind === 'hook.called');
  const isFirst = first?.kind === 'hook.called' && first.data.hook === 'mirror.example.com';
  return [
    {
      passed: imageOf('nginx') === `${MIRROR}nginx`,
      words:
        imageOf('nginx') === `${MIRROR}nginx`
          ? 'The nginx image comes from your registry.'
          : imageOf('nginx').startsWith(MIRROR + MIRROR)
            ? `nginx’s image is ${imageOf('nginx')}. Your webhook ran twice and added the registry’s name each time.`
            : `nginx’s image is ${imageOf('nginx')}. It should be ${MIRROR}nginx.`,
    },
    {
      passed: imageOf('logger') === `${MIRROR}busybox`,
      words:
        imageOf('logger') === `${MIRROR}busybox`
          ? 'The logger’s image comes from your registry.'
          : imageOf('logger') === 'busybox'
            ? 'The logger’s image is still busybox. The logger was added after your webhook ran, and the API server didn’t call your webhook again.'
            : `The logger’s image is ${imageOf('logger')}. It should be ${MIRROR}busybox.`,
      outcome: '**the logger’s image** comes from your registry, too.',
    },
    {
      passed: isFirst,
      words: isFirst
        ? 'The webhook mirror still runs first.'
        : 'You changed the order of the webhooks. On a real cluster, another webhook can always come after yours. Keep the original order, and have the API server call yours again.',
    },
  ];
}
