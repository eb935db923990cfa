/**
 * The programs in the static Pods of the scheduler and the controller manager. Each only works while it's the leader, and
 * exits if it loses the API server. Source: client-go tools/leaderelection, cmd/kube-{scheduler,controller-manager}/app, 1.36.4.
 */
import { apiServerAddress } from '../../../api/client/client.ts';
import type { KlogOrigin } from '../../../linux/klog.ts';
import { parseListenAddresses } from '../../../linux/sockets.ts';
import { findChangedKeys } from '../flags.ts';
import { addressError, dialError, readKubeconfig, SERVER_SETTING } from '../kubeconfigs.ts';
import { VERSION } from '../manifests.ts';
import { kubeadmFilesOf } from '../node-files.ts';
import { type ComponentInvocation, readContainerFile, readFlags } from './component.ts';

interface Leader {
  readonly name: 'kube-scheduler' | 'kube-controller-manager';
  readonly port: number;
  readonly kubeconfig: string;
  /** The log line at startup. */
  readonly starts: readonly [KlogOrigin, string];
  /** The log line when the program loses its lease. */
  readonly loses: readonly [KlogOrigin, string];
}

const RENEW_EVERY = '5s';
/**
 * How many lease renewals in a row may fail. A leader exits at the next failure, ten seconds after the first.
 */
const FAILURES_MAX = 2;

export const kubeScheduler = (run: ComponentInvocation): Promise<number> =>
  runWithLeaderElection(run, {
    name: 'kube-scheduler',
    port: 10_259,
    kubeconfig: '/etc/kubernetes/scheduler.conf',
    starts: ['I server.go:178', 'Starting Kubernetes Scheduler'],
    loses: ['E server.go:328', 'Leaderelection lost'],
  });

export const kubeControllerManager = (run: ComponentInvocation): Promise<number> =>
  runWithLeaderElection(run, {
    name: 'kube-controller-manager',
    port: 10_257,
    kubeconfig: '/etc/kubernetes/controller-manager.conf',
    starts: ['I controllermanager.go:204', 'Starting'],
    loses: ['E controllermanager.go:413', 'leaderelection lost/stopped'],
  });

async function runWithLeaderElection(run: ComponentInvocation, leader: Leader): Promise<number> {
  const { process, layout, log } = run;
  const { name } = leader;
  const flags = readFlags(run, name, [
    'authentication-kubeconfig',
    'authorization-kubeconfig',
    'bind-address',
    'kubeconfig',
    'secure-port',
  ]);
  const server = readServerUrl(run, leader, flags.get('kubeconfig'));
  const port = Number(flags.get('secure-port') ?? leader.port);
  const addresses = parseListenAddresses(flags.get('bind-address') ?? '', process.network.address);
  run.listen(port, { addresses });
  const lock = `kube-system/${name}`;
  await log(...leader.starts, { version: VERSION });
  await log('I secure_serving.go:211', `Serving securely on ${addresses?.[0] ?? '[::]'}:${port}`);
  await log('I leaderelection.go:258', 'Attempting to acquire leader lease...', { lock });

  const wrongAddress = addressError(server, process.group.nodeName, layout);
  let isLeader = false;
  for (let failures = 0; !isLeader || failures <= FAILURES_MAX; await process.sleep(RENEW_EVERY)) {
    const error = wrongAddress ?? (run.isApiServerUp() ? undefined : dialError(apiServerAddress));
    failures = error ? failures + 1 : 0;
    if (error) {
      const err = `Get "${server}/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/${name}?timeout=5s": ${error}`;
      await log('E leaderelection.go:452', 'Error retrieving lease lock', { err, lock });
    } else if (!isLeader) {
      isLeader = true;
      run.enableComponent(name);
      await log('I leaderelection.go:272', 'Successfully acquired lease', { lock });
    }
  }
  await log(...leader.loses, {});
  return 1;
}

/** Reads the API server's URL from the kubeconfig. Throws a StartError if the kubeconfig can't be used. */
function readServerUrl(
  { process, layout }: ComponentInvocation,
  { name, kubeconfig }: Leader,
  path = '',
): string {
  const settings = readKubeconfig(path, path && readContainerFile(process, path));
  const defaults = readKubeconfig(kubeconfig, kubeadmFilesOf(layout.controlPlane, layout).get(kubeconfig));
  if (findChangedKeys(settings, defaults).some((setting) => setting !== SERVER_SETTING))
    process.notSimulated(`changes to the kubeconfig of ${name}, except for its server`);
  return settings.get(SERVER_SETTING) ?? '';
}
