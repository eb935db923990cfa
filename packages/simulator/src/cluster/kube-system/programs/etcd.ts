/** The program in etcd's static Pod. Source: etcd server/etcdmain. */
import { parseListenAddresses } from '../../../linux/sockets.ts';
import { rfc3339Micro } from '../../../sim/time.ts';
import { type ComponentFlags, StartError } from '../flags.ts';
import { hostAndPortOf } from '../kubeconfigs.ts';
import { ETCD_DATABASE, pemName } from '../node-files.ts';
import { type ComponentInvocation, readContainerFile, readFlags } from './component.ts';

const isSecure = (url: string): boolean => url.startsWith('https:');

export async function etcd(run: ComponentInvocation): Promise<number> {
  const { process } = run;
  const log = (level: string, msg: string, fields: object = {}): Promise<void> =>
    process.printError(JSON.stringify({ level, ts: rfc3339Micro(process.sim.now), msg, ...fields }));
  try {
    await log('info', 'Running: ', { args: process.argv });
    const flags = readFlags(run, 'etcd', [
      'cert-file',
      'data-dir',
      'key-file',
      'listen-client-urls',
      'listen-metrics-urls',
    ]);
    const [clients = [], ...others] = ['client', 'peer', 'metrics'].map(
      (kind) => flags.get(`listen-${kind}-urls`)?.split(',') ?? [],
    );
    checkCertificates(run, flags, clients);
    if (clients.some((url) => !isSecure(url)))
      process.notSimulated('etcd without TLS', 'The API server can only reach it with https.');
    for (const urls of [clients, ...others]) listenOn(run, urls);
    run.enableComponent('etcd-1');
    if (readContainerFile(process, `${flags.get('data-dir')}/${ETCD_DATABASE}`) === undefined)
      process.notSimulated(
        'etcd with an empty data directory',
        'It still has all objects, while a real one would have none.',
      );
    await log('info', 'elected leader', { name: flags.get('name') });
    for (const address of clients)
      await log('info', 'serving client traffic securely', { address: address.replace(/.*\/\//, '') });
  } catch (error) {
    if (!(error instanceof StartError)) throw error;
    if (error.message.startsWith('flag')) return process.fail(error.message, 2);
    // etcd only loads `--cert-file` and `--key-file` when it starts serving, so their errors are logged
    // differently.
    const isListenerError = /^(open (?!.*peer)|KeyFile|tls:)/.test(error.message);
    await log('fatal', isListenerError ? 'listener failed' : 'discovery failed', { error: error.message });
    return 1;
  }
  return process.waitForSignal();
}

function listenOn(run: ComponentInvocation, urlTexts: readonly string[]): void {
  const urls = urlTexts.map(hostAndPortOf);
  for (const port of new Set(urls.map((url) => url.port))) {
    const hosts = urls.flatMap((url) => (url.port === port ? url.host : []));
    run.listen(Number(port), { addresses: parseListenAddresses(hosts.join(), run.process.network.address) });
  }
}

/** Throws a StartError if an https address lacks a certificate and the key that belongs to it. */
function checkCertificates(
  { process }: ComponentInvocation,
  flags: ComponentFlags,
  clients: readonly string[],
): void {
  const peer = flags.get('listen-peer-urls')?.split(',').find(isSecure);
  if (peer && !flags.get('peer-cert-file') && !flags.get('peer-key-file'))
    throw new StartError(
      `cannot listen on TLS for ${peer.replace('https://', '')}: KeyFile and CertFile are not presented`,
    );
  const client = clients.find(isSecure);
  const [cert = '', key = ''] = [flags.get('cert-file'), flags.get('key-file')];
  if (!client) return;
  if (!cert && !key)
    throw new StartError(
      `TLS key/cert (--cert-file, --key-file) must be provided for client url ${client} with HTTPS scheme`,
    );
  if (!cert || !key)
    throw new StartError(`KeyFile and CertFile must both be present[key: ${key}, cert: ${cert}]`);
  const [certName, keyName] = [cert, key].map((path) => pemName(readContainerFile(process, path) ?? ''));
  if (!certName) throw new StartError('tls: failed to find any PEM data in certificate input');
  if (certName.replace(/\.crt$/, '.key') !== keyName || certName === keyName)
    throw new StartError('tls: private key does not match public key');
}
