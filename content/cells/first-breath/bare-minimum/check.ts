import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';
import { rejectedFile } from '../../../../src/explain/exercise/rejected-file.ts';

interface Spec {
  readonly process: {
    readonly user: { readonly uid: number };
    readonly capabilities: { readonly effective?: readonly string[] };
    readonly noNewPrivileges?: boolean;
  };
  readonly root: { readonly readonly?: boolean };
  readonly linux: { readonly seccomp?: unknown };
  readonly annotations: Readonly<Record<string, string>>;
}

/** What containerd told runc about the container. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const rejected = rejectedFile(events);
  if (rejected) return rejected;
  const spec = events.findLast(
    (event): event is TraceEvent<'runc.called'> =>
      event.kind === 'runc.called' &&
      (event.data.spec as Spec | undefined)?.annotations['io.kubernetes.cri.container-type'] === 'container',
  )?.data.spec as Spec | undefined;
  if (!spec) {
    const refusal = events.findLast((event) => event.kind === 'sync.finished' && event.data.error);
    const why = refusal?.kind === 'sync.finished' ? refusal.data.error : undefined;
    return [
      {
        passed: false,
        words: why?.includes('runAsNonRoot')
          ? "The container didn't start: runAsNonRoot rejects root, but it doesn't choose another user. Set runAsUser, too."
          : "The container didn't start: containerd never called runc for it.",
      },
    ];
  }
  const { process, root, linux } = spec;
  const kept = process.capabilities.effective?.length ?? 0;
  return [
    {
      passed: process.user.uid !== 0,
      words:
        process.user.uid === 0 ? 'It runs as user 0, which is root.' : `It runs as user ${process.user.uid}.`,
    },
    {
      passed: kept === 0,
      words: kept === 0 ? 'It has no capabilities.' : `It still has ${kept} capabilities.`,
      outcome: `the container runs as user ${process.user.uid}, with **no capabilities**, a read-only root and a seccomp filter.`,
    },
    {
      passed: process.noNewPrivileges === true,
      words: process.noNewPrivileges
        ? "It can't gain privileges."
        : 'It could still gain privileges by running a setuid program, such as su.',
    },
    {
      passed: root.readonly === true,
      words: root.readonly
        ? "It can't write to its root filesystem."
        : 'It can write to its root filesystem.',
    },
    {
      passed: linux.seccomp !== undefined,
      words: linux.seccomp ? 'It has a seccomp filter.' : "It doesn't have a seccomp filter.",
    },
  ];
}
