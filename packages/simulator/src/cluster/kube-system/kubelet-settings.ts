/**
 * Reads a kubelet's flags, configuration file and kubeconfig, in the same order as the real kubelet.
 * Source: cmd/kubelet/app/server.go, pkg/kubelet/certificate/bootstrap, 1.36.4.
 */
import { isJsonObject } from '../../api/object.ts';
import type { Kubelet } from '../../kubelet/kubelet.ts';
import { notesOf, notSimulated } from '../../sim/notes.ts';
import { type ComponentFlags, findChangedKeys, parseFlags, StartError } from './flags.ts';
import { flattenSettings, parseYaml, readKubeconfig, SERVER_SETTING } from './kubeconfigs.ts';
import { textAt } from './kubelet-unit.ts';
import type { ControlPlaneLayout } from './manifests.ts';
import { kubeadmFilesOf, kubeletConfiguration, pemText, RUNTIME_ENDPOINT } from './node-files.ts';

export interface KubeletSettings {
  readonly staticPodPath: string | undefined;
  readonly clusterDns: readonly string[];
  /** The API server's URL. Undefined without a kubeconfig. */
  readonly server: string | undefined;
  /** Whether the kubelet's client CA is the one that signed the API server's client certificate. */
  readonly trustsApiServer: boolean;
}

const CLIENT_CA = 'authentication.x509.clientCAFile';
const KUBECONFIG = '/etc/kubernetes/kubelet.conf';

/** The flags that replace a setting in the configuration file. */
const overrides: Readonly<Record<string, string>> = {
  'client-ca-file': CLIENT_CA,
  'container-runtime-endpoint': 'containerRuntimeEndpoint',
  'pod-manifest-path': 'staticPodPath',
};
const simulatedFlags = [
  ...Object.keys(overrides),
  ...'bootstrap-kubeconfig cluster-dns config kubeconfig maximum-dead-containers-per-container'.split(' '),
];
const SIMULATED_SETTING =
  /^(clusterDNS\.\d+|containerLogMax(Files|Size)|containerRuntimeEndpoint|singleProcessOOMKill|staticPodPath|authentication\.x509\.clientCAFile)$/;

/** Reads and validates the kubelet's settings. Throws a StartError if a real kubelet would exit. */
export function readSettings(
  kubelet: Kubelet,
  args: readonly string[],
  layout: ControlPlaneLayout,
): KubeletSettings {
  const flags = withErrorPrefix('failed to parse kubelet flag', () => parseFlags('kubelet', args));
  const path = flags.get('config');
  const settings = path
    ? withErrorPrefix(`failed to load kubelet config file, path: ${path}, error`, () =>
        readConfiguration(kubelet, path),
      )
    : new Map<string, string>();
  for (const name of path ? findChangedKeys(settings, flattenSettings(kubeletConfiguration)) : [])
    if (!SIMULATED_SETTING.test(name))
      noteNotSimulated(kubelet, `the kubelet's setting ${name.replace(/\.\d+.*/, '')}`);
  for (const [flag, value] of flags) {
    if (overrides[flag]) settings.set(overrides[flag], value);
    if (!simulatedFlags.includes(flag)) noteNotSimulated(kubelet, `the kubelet's flag --${flag}`);
  }

  const { server, clientCa } = withErrorPrefix('failed to run Kubelet', () => {
    const server = readServerUrl(kubelet, flags, layout);
    const clientCa = readClientCa(kubelet, settings.get(CLIENT_CA));
    checkRuntime(kubelet, settings.get('containerRuntimeEndpoint') || RUNTIME_ENDPOINT);
    return { server, clientCa };
  });
  const listed = [...settings].flatMap(([name, value]) => (name.startsWith('clusterDNS.') ? value : []));
  const clusterDns = flags.get('cluster-dns')?.split(',') ?? listed;
  return {
    staticPodPath: settings.get('staticPodPath'),
    clusterDns,
    server,
    trustsApiServer: clientCa === pemText('ca.crt'),
  };
}

/** Runs `work`, and adds `prefix` to the message of any StartError, as Go wraps errors. */
function withErrorPrefix<T>(prefix: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw error instanceof StartError ? new StartError(`${prefix}: ${error.message}`) : error;
  }
}

const noteNotSimulated = ({ sim }: Kubelet, what: string): void => notesOf(sim).add(notSimulated(what));

function readConfiguration({ disk }: Kubelet, path: string): Map<string, string> {
  const fail = (why: string): string => `failed to load Kubelet config file ${path}, error ${why}`;
  const text = textAt(disk, path);
  if (text === undefined)
    throw new StartError(
      fail(`failed to read kubelet config file "${path}", error: open ${path}: no such file or directory`),
    );
  if (text === '') throw new StartError(fail(`kubelet config file "${path}" was empty`));
  const value = parseYaml(text, (why) => fail(`failed to decode: ${why}`));
  const { kind, apiVersion, clusterDNS = [] } = isJsonObject(value) ? value : {};
  const decodeError = [
    !kind && `Object 'Kind' is missing in '${text}'`,
    (kind !== kubeletConfiguration.kind || apiVersion !== kubeletConfiguration.apiVersion) &&
      `no kind "${kind}" is registered for version "${apiVersion ?? ''}" in scheme "pkg/kubelet/apis/config/scheme/scheme.go:33"`,
    typeof clusterDNS === 'string' &&
      'json: cannot unmarshal string into Go struct field KubeletConfiguration.clusterDNS of type []string',
  ].find(Boolean);
  if (decodeError) throw new StartError(fail(`failed to decode: ${decodeError}`));
  return flattenSettings(value);
}

function readClientCa({ disk }: Kubelet, path: string | undefined): string | undefined {
  const text = path && textAt(disk, path);
  if (path && text === undefined) throw new StartError(`open ${path}: no such file or directory`);
  return text;
}

function readServerUrl(
  kubelet: Kubelet,
  flags: ComponentFlags,
  layout: ControlPlaneLayout,
): string | undefined {
  const { disk, nodeName } = kubelet;
  const [path, bootstrap] = [flags.get('kubeconfig'), flags.get('bootstrap-kubeconfig')];
  if (!path) return undefined;
  try {
    const settings = readKubeconfig(path, textAt(disk, path));
    const defaults = readKubeconfig(KUBECONFIG, kubeadmFilesOf(nodeName, layout).get(KUBECONFIG));
    for (const [name, file] of settings)
      if (
        /\.(client-certificate|client-key|certificate-authority)$/.test(name) &&
        textAt(disk, file) === undefined
      )
        throw new StartError(`invalid configuration: unable to read ${file}: no such file or directory`);
    if (findChangedKeys(settings, defaults).some((name) => name !== SERVER_SETTING))
      noteNotSimulated(kubelet, "changes to the kubelet's kubeconfig, except for its server");
    return settings.get(SERVER_SETTING);
  } catch (error) {
    if (!(error instanceof StartError) || !bootstrap) throw error;
    // Without a usable kubeconfig, the kubelet tries to join the cluster again. That fails, because kubeadm
    // deletes the bootstrap kubeconfig after the first join.
    if (textAt(disk, bootstrap) !== undefined)
      noteNotSimulated(kubelet, 'joining a cluster with a bootstrap kubeconfig');
    throw new StartError(`unable to load bootstrap kubeconfig: stat ${bootstrap}: no such file or directory`);
  }
}

function checkRuntime({ cri }: Kubelet, endpoint: string): void {
  const socket = endpoint.replace(/^unix:\/\//, '');
  if (!cri.refusal && /^(\/var)?\/run\/containerd\/containerd\.sock$/.test(socket)) return;
  throw new StartError(
    `validate service connection: validate CRI v1 runtime API for endpoint "${endpoint}": rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix ${socket}: connect: no such file or directory"`,
  );
}
