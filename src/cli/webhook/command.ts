/** `one-pod webhook`: serves a program's admission hooks to a real API server. */
import { parseArgs } from 'node:util';
import { requireOneFile } from '../arguments.ts';
import { loadPrivateAuthority } from '../server/private-folder.ts';
import { addressFlags, addressHelp, resolveServiceAddress } from '../service/address.ts';
import { checkNamespaceName, installFlags, installHelp, parseInstallation } from '../service/manifests.ts';
import { ProgramThread } from '../service/program-thread.ts';
import { runService } from '../service/service.ts';
import type { HookOptions, WireResponse } from './hooks.ts';
import { manifestsForImage, manifestsForUrl, PORT } from './manifests.ts';
import { reviewRoute } from './review.ts';
import type { HookCall, HookProgram } from './thread.ts';

export const help = `Usage: one-pod webhook FILE [OPTIONS] > webhook.yaml

Serves chapter 2's admission.ts, a webhook.ts, or the admission hooks in a
program, over HTTPS. Prints the manifests that install them. The log goes to
standard error.

Options:
${addressHelp(PORT)}
${installHelp}
  --only-namespace NAME
                      only call the hooks for objects in this namespace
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
      validating: { type: 'boolean', default: false },
      quiet: { type: 'boolean' },
    },
  });
  const { validating, 'only-namespace': onlyNamespace } = values;
  if (onlyNamespace !== undefined) checkNamespaceName('--only-namespace', onlyNamespace);
  const options: HookOptions = { file: requireOneFile(positionals), validating, onlyNamespace };
  const installation = parseInstallation(options.file, values);
  const thread = new ProgramThread<HookCall, WireResponse>(new URL('./thread.ts', import.meta.url), options);
  const program = await thread.start<HookProgram>();
  if (values.image) {
    const authority = await loadPrivateAuthority(values['cert-dir']);
    process.stdout.write(await manifestsForImage(program, installation, values.image, authority));
    return;
  }
  const address = await resolveServiceAddress(values, { port: PORT, tlsOnLoopback: true });
  await runService({
    name: 'webhook',
    address,
    routes: new Map(program.hooks.map((hook) => [hook.path, reviewRoute(hook, thread)])),
    bodyBytesMax: BODY_BYTES_MAX,
    isReady: async () => thread.ready,
    failed: thread.failed,
    instructions: (url) =>
      values.quiet ? '' : manifestsForUrl(program.hooks, installation, url, address.tls?.ca ?? ''),
  });
}
