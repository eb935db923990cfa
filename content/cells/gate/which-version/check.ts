import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';
import { rejectedFile } from '../../../../src/explain/exercise/rejected-file.ts';

/** Only Pods whose images all name a version are stored. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const rejected = rejectedFile(events);
  if (rejected) return rejected;
  const isStored = (name: string): boolean =>
    events.some(
      ({ kind, data }) =>
        kind === 'etcd.put' && 'key' in data && data.key === `/registry/pods/default/${name}`,
    );
  const refused = (name: string, why: string, missed: string): CheckResult => ({
    passed: !isStored(name),
    words: isStored(name) ? missed : why,
  });
  const warned = events.some(
    (event) =>
      event.kind === 'admission.validated' && event.data.hook && event.data.allowed && event.data.message,
  );
  return [
    {
      passed: isStored('one'),
      words: isStored('one')
        ? 'nginx:1.29 is allowed.'
        : 'nginx:1.29 names a version, but it was rejected. If the error ends with “no such key”, check for that field with has().',
      outcome: 'your policy **rejects each Pod** with an image that has no version, and allows nginx:1.29.',
    },
    warned
      ? {
          passed: false,
          words:
            'The policy only warns, and the Pods are created anyway. In the binding, set validationActions to Deny.',
        }
      : refused(
          'three',
          'nginx:latest is rejected.',
          'nginx:latest was allowed. That tag could point to a different image next week. Check how the image’s name ends.',
        ),
    refused(
      'two',
      'nginx without a tag is rejected, because it means nginx:latest.',
      'nginx without a tag was allowed, but it means nginx:latest. Require a colon.',
    ),
    refused(
      'four',
      'registry.example.com:5000/nginx is rejected, because 5000 is a port and the image has no tag.',
      'registry.example.com:5000/nginx was allowed, but 5000 is a port. A tag comes after the last slash.',
    ),
    refused(
      'five',
      'The Pod with two containers is rejected, because one of them doesn’t name a version.',
      'The Pod with two containers was allowed, but its busybox image doesn’t name a version. Check every container.',
    ),
    refused(
      'six',
      'No Pod with busybox:latest in an init container was allowed.',
      'The Pod with busybox:latest in its init container was allowed. Init containers have their own list, initContainers.',
    ),
  ];
}
