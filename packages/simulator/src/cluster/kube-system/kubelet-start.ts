/**
 * Simulates how systemd starts a kubelet from its configuration files, and restarts it if it exits.
 * Source: cmd/kubelet/app/server.go, 1.36.4.
 */
import { kubeletServers } from '../../api/client/pod-streams.ts';
import type { Kubelet } from '../../kubelet/kubelet.ts';
import { kubeletFiles } from '../../kubelet/node/restart.ts';
import { StaticPods } from '../../kubelet/static-pods/static-pods.ts';
import { baseName, nodeAt } from '../../linux/files.ts';
import type { Log } from '../../linux/klog.ts';
import { type KubeletService, kubeletService } from '../../linux/kubelet-service.ts';
import type { ClusterParts } from '../parts.ts';
import { decodeManifest } from './decode-manifest.ts';
import { StartError } from './flags.ts';
import { addressError } from './kubeconfigs.ts';
import { type KubeletSettings, readSettings } from './kubelet-settings.ts';
import { parseExecStart, readUnit } from './kubelet-unit.ts';
import { type ControlPlaneLayout, VERSION } from './manifests.ts';
import { warnOfMissingDns } from './missing-dns.ts';

const RESTART_AFTER = '10s';
/** The longest pause between two attempts to register the node. */
const REGISTER_EVERY = '7s';
const API_SERVER_USER = 'kube-apiserver-kubelet-client';

/**
 * Configures each running kubelet from the files on its node. Restarted kubelets will read those files too.
 */
export async function configureKubelets(
  { sim, trace, kubelets }: ClusterParts,
  layout: ControlPlaneLayout,
): Promise<void> {
  /** The text of each node's kubelet.service, as of the last boot or `systemctl daemon-reload`. */
  const units = new Map<string, string>();
  const read = async (kubelet: Kubelet, hasRebooted: boolean): Promise<() => Promise<void>> => {
    const { nodeName } = kubelet;
    if (hasRebooted) kubeletService(sim, nodeName).reload?.();
    const settings = await startWithRetries(kubelet, () => units.get(nodeName) ?? '', layout);
    if (settings.clusterDns.length === 0) warnOfMissingDns(kubelet, trace);
    return () => run(kubelet, settings, layout);
  };
  kubeletFiles(sim).read = read;
  for (const kubelet of kubelets) {
    const { nodeName, disk } = kubelet;
    const service = kubeletService(sim, nodeName);
    service.reload = () => void units.set(nodeName, readUnit(disk));
    service.needsReload = () => units.get(nodeName) !== readUnit(disk);
    await (await read(kubelet, true))();
  }
}

const logOf =
  ({ sim, nodeName }: Kubelet): Log =>
  (...logged) =>
    void kubeletService(sim, nodeName).lines.push({ at: sim.now, by: 'kubelet', logged });

async function startWithRetries(
  kubelet: Kubelet,
  unit: () => string,
  layout: ControlPlaneLayout,
): Promise<KubeletSettings> {
  const { sim, nodeName, disk } = kubelet;
  const service = kubeletService(sim, nodeName);
  const logSystemd = (text: string): unknown => service.lines.push({ at: sim.now, by: 'systemd', text });
  for (let restarts = 1; ; restarts++) {
    const [program = '', ...args] = parseExecStart(unit(), disk);
    service.commandLine = [program, ...args].join(' ');
    service.failure = undefined;
    let status: NonNullable<KubeletService['failure']>['status'] = '1/FAILURE';
    try {
      if (baseName(program) === 'kubelet' && nodeAt(disk, program))
        return readSettings(kubelet, args, layout);
      status = '203/EXEC';
      logSystemd(`kubelet.service: Failed at step EXEC spawning ${program}: No such file or directory`);
    } catch (error) {
      if (!(error instanceof StartError)) throw error;
      logOf(kubelet)('E run.go:72', 'command failed', { err: error.message });
    }
    service.failure = { at: sim.now, status };
    logSystemd(`kubelet.service: Main process exited, code=exited, status=${status}`);
    logSystemd("kubelet.service: Failed with result 'exit-code'.");
    await kubelet.whileRunning(() => sim.sleep(RESTART_AFTER));
    logSystemd(`kubelet.service: Scheduled restart job, restart counter is at ${restarts}.`);
  }
}

/**
 * Applies the settings and starts the static Pods. If the kubeconfig doesn't point to the API server, this
 * never returns, and the kubelet only runs static Pods.
 */
async function run(kubelet: Kubelet, settings: KubeletSettings, layout: ControlPlaneLayout): Promise<void> {
  const { sim, nodeName: node, pleg } = kubelet;
  const { staticPodPath: path, clusterDns, server, trustsApiServer } = settings;
  const log = logOf(kubelet);
  const pause = (span: string): Promise<void> => kubelet.whileRunning(() => sim.sleep(span));
  log('I server.go:545', 'Kubelet version', { kubeletVersion: VERSION });
  if (!server) log('I server.go:709', 'Standalone mode, no API client', {});
  if (path) log('I kubelet.go:386', 'Adding static pod path', { path });
  const staticPods = new StaticPods(kubelet, { path, log, decode: (text) => decodeManifest(sim, text) });
  Object.assign(kubelet, { clusterDns, staticPods, rejectsClients: !trustsApiServer });
  // List the running containers first, or the kubelet would start them a second time.
  while (!(await pleg.relist())) await pause('1s');
  kubelet.startSyncLoop();
  staticPods.start();

  const error = server && addressError(server, node, layout);
  if (server && !error) return staticPods.mirrorPods.start();
  // Requests for logs or exec fail, because the kubelet needs the API server to authorize them.
  kubeletServers(sim).set(kubelet.name, async (request) => {
    const verb = /^\/(exec|attach|portForward)\//.test(request.path) ? 'create' : 'get';
    const attributes = { user: API_SERVER_USER, verb, resource: 'nodes', subresource: 'proxy' };
    const err = `Post "${server}/apis/authorization.k8s.io/v1/subjectaccessreviews": ${error}`;
    if (server) log('E server.go:394', 'Authorization error', { err, ...attributes });
    const fields = Object.entries(attributes).map((field) => field.join('='));
    return { status: 500, body: `Authorization error (${fields.join(', ')})` };
  });
  for (;;) {
    const err = `Post "${server}/api/v1/nodes": ${error}`;
    if (server) log('E kubelet_node_status.go:108', 'Unable to register node with API server', { err, node });
    await pause(REGISTER_EVERY);
  }
}
