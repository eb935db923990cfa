/** Compares a security context's effect on config.json and on runc's system calls with a recording. */
import { expect, test } from 'vitest';
import type { Container, Pod } from '../../src/api/generated/core-v1.ts';
import { systemCallsOf } from '../../src/runc/container-system-calls.ts';
import type { OciSpec } from '../../src/runc/oci-spec.ts';
import { boundPod, TestNode } from '../kubelet/node.ts';
import { loadRuncRecording, type RuncRecording } from '../kubelet/recording.ts';

const seccompProfile = { type: 'RuntimeDefault' };
const hardened: Partial<Container> = {
  resources: { requests: { cpu: '250m' }, limits: { cpu: '500m', memory: '128Mi' } },
  securityContext: {
    runAsNonRoot: true,
    runAsUser: 101,
    readOnlyRootFilesystem: true,
    allowPrivilegeEscalation: false,
    capabilities: { drop: ['ALL'] },
    seccompProfile,
  },
};

type Recorded = RuncRecording['containers']['nginx'] & { readonly 'config.json': OciSpec };

/** Extracts the fields of config.json that a security context controls. */
const privileges = ({ process, root, linux }: OciSpec) => ({
  user: process.user,
  capabilities: process.capabilities,
  noNewPrivileges: process.noNewPrivileges,
  root,
  seccomp: linux.seccomp && {
    defaultAction: linux.seccomp.defaultAction,
    architectures: linux.seccomp.architectures,
  },
});

test.each([
  ['hardened', hardened],
  ['seccomp-only', { securityContext: { seccompProfile } }],
] as const)('the %s container has the recorded privileges and system calls', async (name, container) => {
  const containers = loadRuncRecording().containers as unknown as Readonly<Record<string, Recorded>>;
  const recorded = containers[name] as Recorded;
  const node = new TestNode();
  await node.run(async () => {
    node.server.put(boundPod('nginx', ({ spec }) => Object.assign(spec.containers[0] ?? {}, container)));
    await node.sim.sleep('2s');
  });
  const spec = node.trace.ofKind('runc.called').findLast(({ data }) => data.spec)?.data.spec as OciSpec;
  expect(privileges(spec)).toEqual(privileges(recorded['config.json']));
  const { uid, gid } = recorded['config.json'].process.user;
  const status = node.statusPatches.at(-1) as { status: Pod['status'] };
  expect(status.status.containerStatuses?.[0]?.user?.linux).toMatchObject({ uid, gid });
  const calls = systemCallsOf(node.trace, 'default/nginx')?.calls ?? [];
  let at = 0;
  for (const { step, process, call } of recorded.order) {
    const position = calls.findIndex(
      (each, index) => index >= at && each.process === process && each.call.startsWith(`${call}(`),
    );
    expect(position, step).toBeGreaterThanOrEqual(at);
    at = position + 1;
  }
});
