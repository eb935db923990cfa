/**
 * The program in kube-proxy's Pods. While it isn't running, the node's Service rules aren't updated.
 * Source: cmd/kube-proxy/app, 1.36.4.
 */
import { PROXY_CONFIG } from '../add-ons.ts';
import { parseFlags, StartError } from '../flags.ts';
import { addressError, flattenSettings, parseYaml, readKubeconfig, SERVER_SETTING } from '../kubeconfigs.ts';
import { VERSION } from '../manifests.ts';
import { type ComponentInvocation, readContainerFile } from './component.ts';

const HEALTH_PORT = 10_256;

export async function kubeProxy(run: ComponentInvocation): Promise<number> {
  const { process, args, layout, log } = run;
  const { nodeName } = process.group;
  const flags = parseFlags('kube-proxy', args);
  for (const flag of flags.keys())
    if (!['config', 'hostname-override'].includes(flag))
      process.notSimulated(`the flag --${flag} of kube-proxy`);
  const path = flags.get('config') ?? '';
  const text = readContainerFile(process, path);
  if (text === undefined) throw new StartError(`failed complete: open ${path}: no such file or directory`);
  if (text !== PROXY_CONFIG) process.notSimulated("changes to kube-proxy's config.conf");
  const kubeconfig =
    flattenSettings(parseYaml(text, (why) => `failed complete: failed to decode: ${why}`)).get(
      'clientConnection.kubeconfig',
    ) ?? '';
  const server = readKubeconfig(kubeconfig, readContainerFile(process, kubeconfig)).get(SERVER_SETTING) ?? '';
  run.listen(HEALTH_PORT);
  await log('I server_linux.go:137', 'Using iptables Proxier', {});
  await log('I server.go:539', 'Version info', { version: VERSION });

  const error = addressError(server, nodeName, layout);
  while (error) {
    const err = `failed to list *v1.Service: Get "${server}/api/v1/services": ${error}`;
    await log('E reflector.go:227', 'Failed to watch', { err });
    await process.sleep('30s');
  }
  run.enableComponent(`kube-proxy/${nodeName}`);
  await log('I shared_informer.go:409', 'Caches are synced', { controller: 'service config' });
  return process.waitForSignal();
}
