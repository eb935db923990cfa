/**
 * The reader's own settings: their kubeconfig, their kuberc and their variables. A goal's commands run without them, so
 * that choosing a namespace neither spoils a fix nor fakes one. Like run.ts, this file runs in the sandbox.
 */
import type { SetupStep } from './format.ts';
import type { StartedMystery } from './run.ts';
import type { MysteryVariant } from './variant.ts';

const FILES = ['~/.kube/config', '~/.kube/kuberc'];

/** Puts the settings back to how the setup left them. The reader's other files stay. */
export async function restoreSettings({ cluster, workstation }: StartedMystery): Promise<void> {
  const { stdout } = await cluster.kubectl('true && env');
  const names = (stdout.match(/^[a-z_]\w*(?==)/gim) ?? []).filter((name) => !['HOME', 'PATH'].includes(name));
  // Removing the kubeconfig brings the original back. With KUBECONFIG set, the reader gets no note about that.
  await cluster.kubectl(`rm -f ${FILES.join(' ')}; unset ${names.join(' ')}`, {
    env: { KUBECONFIG: 'none' },
  });
  for (const file of FILES) {
    const stdin = workstation.files[file];
    if (stdin !== undefined) await cluster.kubectl(`mkdir -p ~/.kube; cat > ${file}`, { stdin });
  }
  for (const [name, stdin] of Object.entries(workstation.env))
    await cluster.kubectl(`export ${name}="$(cat)"`, { stdin });
}

/**
 * Whether the settings are what the reader has to repair. They are if a goal reads them, if a cause changes them, or if
 * the setup changes them and a fix changes nothing else.
 */
export const isAboutSettings = ({ goal, setup, causes }: MysteryVariant): boolean =>
  goal.some(({ request = '' }) => usesSettings(request)) ||
  causes.some(
    (cause) => cause.setup.some(usesSettings) || (setup.some(usesSettings) && cause.fix.every(usesSettings)),
  );

const usesSettings = (step: SetupStep): boolean =>
  typeof step === 'string' &&
  !step.includes('--kubeconfig') &&
  /\bkubectl (config|kuberc) |\.kube\/|^(export|unset) (KUBE|https?_proxy|HTTPS?_PROXY)/.test(step);
