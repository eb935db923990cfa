import type { OciSpec, Pod, TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';
import { rejectedFile } from '../../../../src/explain/exercise/rejected-file.ts';

/** What the spec that runc got for the container `web` says about its rights. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const rejected = rejectedFile(events);
  if (rejected) return rejected;
  const spec = specOf(events);
  if (!spec) return [{ passed: false, words: whyNone(events) }];
  const { process, root } = spec;
  const left = process.capabilities.bounding ?? [];
  return [
    {
      passed: process.user.uid !== 0,
      words:
        process.user.uid === 0
          ? 'The program runs as root. Choose another user.'
          : `It runs as user ${process.user.uid}.`,
    },
    {
      passed: left.length === 0,
      words: aboutCapabilities(left, events),
      outcome: `the server runs as user ${process.user.uid}, with **no capabilities** and a read-only root filesystem.`,
    },
    {
      passed: process.noNewPrivileges === true,
      words: process.noNewPrivileges
        ? 'It can’t gain new privileges.'
        : 'It can still become root by running a program such as su. allowPrivilegeEscalation: false prevents that.',
    },
    {
      passed: root.readonly === true,
      words: root.readonly
        ? 'Its root filesystem is read-only.'
        : 'Someone who breaks in can still change the container’s files. Make the root filesystem read-only.',
    },
  ];
}

function specOf(events: readonly TraceEvent[]): OciSpec | undefined {
  const made = events.flatMap((event) =>
    event.kind === 'runc.called' && event.data.operation === 'create' ? [event.data.spec as OciSpec] : [],
  );
  return made.findLast(({ annotations }) => annotations['io.kubernetes.cri.container-name'] === 'web');
}

function stored(events: readonly TraceEvent[]): Pod | undefined {
  const put = events.findLast(
    (event) => event.kind === 'etcd.put' && event.data.key === '/registry/pods/default/web',
  );
  return put?.kind === 'etcd.put' ? (put.data.value as Pod) : undefined;
}

function whyNone(events: readonly TraceEvent[]): string {
  const waiting = stored(events)?.status.containerStatuses?.[0]?.state?.waiting;
  return waiting?.reason === 'CreateContainerConfigError'
    ? 'The container wasn’t created. The image runs as root, and runAsNonRoot rejects that but doesn’t choose another user. Set runAsUser.'
    : 'There’s no container called web.';
}

function aboutCapabilities(left: readonly string[], events: readonly TraceEvent[]): string {
  if (left.length === 0) return 'It has no capabilities.';
  const dropped = stored(events)?.spec.containers[0]?.securityContext?.capabilities?.drop ?? [];
  return dropped.some((name) => name.startsWith('CAP_'))
    ? `It still has ${left.length} capabilities. Leave off the CAP_ prefix in the drop list. Names with that prefix are silently ignored.`
    : `It still has ${left.length} capabilities, such as ${left[0]}.`;
}
