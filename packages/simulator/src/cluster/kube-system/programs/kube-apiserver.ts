/** The program in the API server's static Pod. Source: cmd/kube-apiserver/app, pkg/controlplane/instance.go, 1.36.4. */
import { goQuote } from '../../../api/encoding/go-quote.ts';
import { parseListenAddresses } from '../../../linux/sockets.ts';
import { type ComponentFlags, StartError } from '../flags.ts';
import { dialError, hostAndPortOf, isControlPlane } from '../kubeconfigs.ts';
import { API_PORT, VERSION } from '../manifests.ts';
import { pemText } from '../node-files.ts';
import { type ComponentInvocation, readContainerFile, readFlags } from './component.ts';

/** The pauses between attempts to reach etcd. After these 20 seconds, the API server gives up. */
const RETRIES = ['1s', '2s', '3s', '5s', '9s'];
/** The delay before connecting to etcd. It gives an etcd that starts at the same time a chance to listen. */
const STARTUP_DELAY = '200ms';

export async function kubeApiServer(run: ComponentInvocation): Promise<number> {
  const { process, log } = run;
  const flags = readFlags(run, 'kube-apiserver', ['etcd-cafile', 'etcd-servers', 'secure-port']);
  const servers = flags.get('etcd-servers')?.split(',').filter(Boolean) ?? [];
  if (servers.length === 0) throw new StartError('--etcd-servers must be specified');
  await log('I server.go:150', `Version: ${VERSION}`);
  await process.sleep(STARTUP_DELAY);
  const hasEtcd = (): boolean => servers.some((server) => !etcdError(run, flags, server));
  for (const pause of RETRIES) {
    if (hasEtcd()) break;
    for (const server of servers) {
      const address = goQuote(server.replace(/.*\/\//, ''));
      const error = goQuote(`transport: ${etcdError(run, flags, server)}`);
      await log(
        'W logging.go:55',
        `[core] [Channel #1 SubChannel #3] grpc: addrConn.createTransport failed to connect to {Addr: ${address}, ServerName: ${address}, }. Err: connection error: desc = ${error}`,
      );
    }
    await process.sleep(pause);
  }
  if (!hasEtcd()) throw new StartError('error creating storage factory: context deadline exceeded');

  const port = flags.get('secure-port') ?? API_PORT;
  run.listen(Number(port), { isHealthy: hasEtcd });
  await log('I secure_serving.go:211', `Serving securely on [::]:${port}`);
  // Clients only use the default port, so on any other port the API server counts as down.
  if (port === API_PORT) run.enableComponent('kube-apiserver');
  return process.waitForSignal();
}

/** Returns the error from connecting to etcd at `url`, or undefined if the connection works. */
function etcdError(
  { process, layout }: ComponentInvocation,
  flags: ComponentFlags,
  url: string,
): string | undefined {
  const { host, port } = hostAndPortOf(url);
  const { ports, address } = process.network;
  const listener = new Map(ports.entries()).get(Number(port));
  const [wanted = ''] = parseListenAddresses(host, address) ?? [];
  const isLocal =
    isControlPlane(host, process.group.nodeName, layout) &&
    listener &&
    listener.addresses?.includes(wanted) !== false;
  if (!isLocal && !(layout.etcdMachines.includes(host) && port === '2379'))
    return `Error while dialing: ${dialError(url)}`;
  // etcd's other ports are for its peers and its metrics.
  if (['2380', '2381'].includes(port) || url.startsWith('http:')) return 'error reading server preface: EOF';
  return readContainerFile(process, flags.get('etcd-cafile') ?? '') === pemText('etcd/ca.crt')
    ? undefined
    : 'authentication handshake failed: tls: failed to verify certificate: x509: certificate signed by unknown authority';
}
