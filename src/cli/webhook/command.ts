/** `one-pod webhook`: serves a program's admission hooks to a real API server. */
import { parseArgs } from 'node:util';
import { requireOneFile } from '../arguments.ts';
import { loadPrivateAuthority } from '../server/private-folder.ts';
import { addressFlags, addressHelp, resolveServiceAddress } from '../service/address.ts';
import { advise } from '../service/log.ts';
import { installFlags, installHelp, parseInstallation } from '../service/manifests.ts';
import { ProgramThread } from '../service/program-thread.ts';
import { runService } from '../service/service.ts';
import type { HookOptions, WireResponse } from './hooks.ts';
import { formatRemovalCommand, manifestsForImage, manifestsForUrl, PORT } from './manifests.ts';
import { chooseReach, describeReach } from './reach.ts';
import { reviewRoute } from './review.ts';
import type { HookCall, HookProgram } from './thread.ts';

export const help = `Usage: one-pod webhook FILE [OPTIONS] > webhook.yaml

Serves chapter 2's admission.ts, a webhook.ts, or the admission hooks in a
program, over HTTPS. Prints the manifests that install them. The log goes to
standard error. When the server stops, it prints the command that removes its
hooks from the cluster.

By default, the hooks only cover the namespace default. With --image, a hook's
own namespaceSelector, or a rule for objects without a namespace, you have to
choose --only-namespace or --all-namespaces.

Options:
${addressHelp(PORT)}
${installHelp}
  --only-namespace NAME
                      only call the hooks for objects in this namespace
  --all-namespaces    call the hooks for the whole cluster, except kube-system
                      and kube-node-lease
  --validating        treat exported hooks as validating, even without the
                      type ValidatingHook
  --quiet             serve without printing the manifests`;

/** The size limit of a request body. An AdmissionReview has two objects of up to 3 MiB each. */
const BODY_BYTES_MAX = 7 * 1024 * 1024;

export async function run(args: string[]): Promise<void> {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      ...addressFlags,
      ...installFlags,
      'only-namespace': { type: 'string' },
      'all-namespaces': { type: 'boolean' },
      validating: { type: 'boolean', default: false },
      quiet: { type: 'boolean' },
    },
  });
  const options: HookOptions = { file: requireOneFile(positionals), validating: values.validating };
  const installation = parseInstallation(options.file, values);
  const thread = new ProgramThread<HookCall, WireResponse>(new URL('./thread.ts', import.meta.url), options);
  const program = await thread.start<HookProgram>();
  if (values.image) {
    const reach = chooseReach(values, program.hooks, installation.namespace);
    const authority = await loadPrivateAuthority(values['cert-dir']);
    process.stdout.write(await manifestsForImage(program, installation, reach, values.image, authority));
    return;
  }
  // Only the manifests set the reach, so a server that prints none, as in a Pod, needs no flag for it.
  const reach = values.quiet ? undefined : chooseReach(values, program.hooks);
  const address = await resolveServiceAddress(values, { port: PORT, tlsOnLoopback: true });
  await runService({
    name: 'webhook',
    address,
    routes: new Map(program.hooks.map((hook) => [hook.path, reviewRoute(hook, thread)])),
    bodyBytesMax: BODY_BYTES_MAX,
    isReady: async () => thread.ready,
    failed: thread.failed,
    instructions: (url) =>
      reach ? manifestsForUrl(program.hooks, installation, reach, url, address.tls?.ca ?? '') : '',
    onStart: () => reach && advise(describeReach(reach)),
    onStop: () =>
      advise(
        'The server is stopping. If its hooks are still registered, they may block requests. To remove them, run:',
        formatRemovalCommand(installation),
      ),
  });
}
