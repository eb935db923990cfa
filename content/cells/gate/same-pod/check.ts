import type { Pod, TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** The original Pod has the new image and the new memory. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const versions = events.flatMap((event) =>
    event.kind === 'etcd.put' && event.data.key === '/registry/pods/default/web'
      ? [event.data.value as Pod]
      : [],
  );
  const [first] = versions;
  const last = versions.at(-1);
  const [web] = last?.spec.containers ?? [];
  const isSame = first !== undefined && first.metadata.uid === last?.metadata.uid;
  const hasImage = web?.image === 'nginx:1.29';
  const { requests, limits } = web?.resources ?? {};
  const memory = (amounts: typeof limits): string => amounts?.memory ?? 'none';
  const hasMemory = memory(requests) === '128Mi' && memory(limits) === '128Mi';
  return [
    {
      passed: isSame,
      words: isSame
        ? 'It’s still the same Pod, with the same uid.'
        : 'This is a new Pod with the same name. Its uid is different, and the old Pod’s files are gone.',
      outcome: 'web has the new image and 128Mi of memory, and it’s **still the same Pod**.',
    },
    {
      passed: hasImage,
      words: hasImage
        ? 'It has the new image.'
        : hasMemory
          ? 'The memory has changed, but not the image. The resize subresource ignores everything except resources.'
          : 'The image hasn’t changed. When the API server rejects a request, it doesn’t make any of the changes in it.',
    },
    {
      passed: hasMemory,
      words: hasMemory
        ? 'It requests 128Mi of memory, and its limit is the same.'
        : memory(limits) === '128Mi'
          ? 'The limit is 128Mi, but the request is still 64Mi. The scheduler counts requests, so change both.'
          : 'The memory hasn’t changed. Send that change to the resize subresource.',
    },
  ];
}
