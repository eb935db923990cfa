/** Starts a real API server with Node objects, until the test ends. There are no kubelets or controllers. */

import { nodeObject } from '@one-pod/simulator/internal/cluster/initial-objects.ts';
import {
  API_SERVER_PROGRAMS,
  startRealApiServer,
} from '@one-pod/simulator/internal/tests/interop/real-api-server.ts';
import {
  kubectl,
  pathOf,
  runToEnd,
  skipUnlessInstalled,
  start,
} from '@one-pod/simulator/internal/tests/interop/real-programs.ts';
import { onTestFinished } from 'vitest';
import type { NodeOptions } from '#engine';

export type RealCluster = Awaited<ReturnType<typeof startRealCluster>>;

export async function startRealCluster(
  context: Parameters<typeof skipUnlessInstalled>[0],
  nodes: readonly NodeOptions[] = [],
) {
  skipUnlessInstalled(context, ...API_SERVER_PROGRAMS, 'kube-scheduler', 'kube-controller-manager');
  const server = await startRealApiServer([
    // No controller would remove the taint that this plugin gives new nodes.
    '--disable-admission-plugins=TaintNodesByCondition',
    // Call webhooks at their endpoints, and not at a Service's IP, which could be somebody else's machine.
    '--enable-aggregator-routing',
  ]);
  onTestFinished(() => server.stop());
  const { kubeconfig, folder } = server;
  const apply = (input: string) => kubectl(kubeconfig, 'apply --server-side -f -', { input });
  await kubectl(kubeconfig, 'create serviceaccount default');
  if (nodes.length > 0) {
    const input = nodes.map((node, index) => JSON.stringify(nodeObject(node, index))).join('\n');
    await kubectl(kubeconfig, 'create --validate=false -f -', { input });
  }
  const env = { KUBECONFIG: kubeconfig, HOME: folder, KUBECTL: pathOf('kubectl') };
  return {
    ...server,
    apply,
    kubectl: (args: string) => kubectl(kubeconfig, args),
    /** Runs a command line in a shell that has the real kubectl. */
    shell: (line: string, cwd = folder) =>
      runToEnd('sh', ['-c', `kubectl() { "$KUBECTL" "$@"; }; ${line}`], { cwd, env }),
    /** Starts another part of the control plane. */
    start(name: string, ...flags: string[]): void {
      const program = start(name, ['--secure-port=0', ...flags]);
      onTestFinished(async () => void (await program.stop()));
    },
  };
}
