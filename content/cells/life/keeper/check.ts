import type { Pod, TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

const PODS = '/registry/pods/default/';

/** The controller creates both Pods, repairs both after the program has broken them, and then comes to rest. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const [blog, cache] = [versionsOf(events, 'blog'), versionsOf(events, 'cache')];
  const failure = lastingFailure(events);
  if (failure) return [{ passed: false, words: failure }];
  const creates = events.filter(
    ({ kind, actor, data }) =>
      kind === 'request.sent' &&
      actor.startsWith('controller/') &&
      data.method === 'POST' &&
      data.path.endsWith('/pods'),
  );
  if (creates.length < 2 || !blog[0] || !cache[0])
    return [
      {
        passed: false,
        words:
          "Your controller hasn't created the Pods blog and cache. Give each ConfigMap a Pod with the same name.",
      },
    ];

  const isBack = blog.at(-1)?.metadata.uid !== blog[0].metadata.uid && creates.length > 2;
  const wasChanged = cache.some((pod) => imageOf(pod) === 'nginx');
  const images = [blog, cache].map((versions) => imageOf(versions.at(-1)));
  const areRight = images.join() === 'nginx,redis';
  const isOwned = blog[0].metadata.ownerReferences !== undefined;
  if (!isBack && !isOwned)
    return [
      {
        passed: false,
        words:
          "blog didn't come back. It had no owner, so its deletion didn't wake your controller. Pass { owner: site } to api.create.",
      },
    ];
  return [
    {
      passed: isBack,
      words: isBack
        ? 'blog was deleted, and your controller created it again.'
        : "blog wasn't deleted and created again. Is 'Pod' in owns, and does the program still delete it?",
    },
    {
      passed: wasChanged && areRight,
      words: !areRight
        ? `In the end, blog has ${images[0]} and cache has ${images[1]}. Compare each Pod's image with its ConfigMap's.`
        : wasChanged
          ? 'cache got the wrong image, and your controller put redis back.'
          : 'cache never got the wrong image. Keep the line that changes it, and call the container cache.',
      outcome: 'your controller **repairs both Pods**: blog is back, and cache has redis again.',
    },
  ];
}

const imageOf = (pod: Pod | undefined): string =>
  !pod || pod.metadata.deletionTimestamp ? 'no Pod' : (pod.spec.containers[0]?.image ?? '');

const versionsOf = (events: readonly TraceEvent[], name: string): Pod[] =>
  events.flatMap(({ kind, data }) =>
    kind === 'etcd.put' && data.key === PODS + name ? [data.value as Pod] : [],
  );

/** What to say if the last reconcile of some object has failed. */
function lastingFailure(events: readonly TraceEvent[]): string | undefined {
  const errors = new Map<string, string>();
  for (const { kind, data } of events) {
    if (kind === 'reconcile.failed') errors.set(data.key, data.error);
    if (kind === 'reconcile.finished') errors.delete(data.key);
  }
  const [error] = errors.values();
  if (error?.includes('already exists'))
    return 'Your controller keeps creating a Pod that already exists. reconcile is called for every change, so look first.';
  return error && `Your reconcile keeps failing: ${error}`;
}
