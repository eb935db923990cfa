/** Takes a sandbox's network away: the plugins of the list run backwards, with DEL. */
import { type Cni, environment, type SandboxNetwork } from './cni.ts';
import type { CniConfig } from './plugin.ts';

export async function removeNetwork(cni: Cni, sandbox: SandboxNetwork): Promise<void> {
  const { result } = sandbox;
  await cni.invoke(
    'loopback',
    'DEL',
    { cniVersion: '0.3.1', name: 'cni-loopback', type: 'loopback' },
    environment('DEL', sandbox, 'lo'),
  );
  for (const entry of [...cni.list].reverse()) {
    const config = {
      cniVersion: '1.0.0',
      name: 'kindnet',
      ...entry,
      ...(result && { prevResult: result }),
    } as CniConfig;
    await cni.invoke(entry.type as string, 'DEL', config, environment('DEL', sandbox, 'eth0'));
  }
  sandbox.netns = '';
  delete sandbox.result;
}
