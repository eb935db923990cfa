/** `one-pod extender`: serves a program's scheduler plugins to a real kube-scheduler. */
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { parseWholeNumber, requireOneFile } from '../arguments.ts';
import { addressFlags, addressHelp, resolveServiceAddress } from '../service/address.ts';
import { log } from '../service/log.ts';
import { installFlags, installHelp, parseInstallation, toYaml } from '../service/manifests.ts';
import { ProgramThread } from '../service/program-thread.ts';
import { type Route, type RouteResponse, runService } from '../service/service.ts';
import { buildSchedulerConfiguration, describeLimitations, PORT, TIMEOUT_SECONDS } from './configuration.ts';
import type { Credentials } from './connection.ts';
import { respondWithFailure } from './failure-response.ts';
import { ensureSingleKubeconfig } from './kubeconfig.ts';
import { buildSchedulerManifests, checkSchedulerImage, SCHEDULER_IMAGE } from './manifests.ts';
import type { PluginCall, PluginOptions, PluginProgram, VerbCall } from './thread.ts';

export const help = `Usage: one-pod extender FILE [OPTIONS] > config.yaml

Serves chapter 3's scheduler.ts, a plugin.ts with its weight, or the plugins in a
program, as an extender. Prints the configuration for a kube-scheduler that calls
it. The log goes to standard error.

Options:
  --kubeconfig FILE   the cluster to watch (default: the one that kubectl uses)
  --config FILE       a KubeSchedulerConfiguration whose first profile to keep
  --weight NUMBER     how often a plugin's points count (default: the weight in
                      the file, or else 1)
  --manifests         print manifests that run that kube-scheduler in the cluster
  --scheduler-image IMAGE
                      its image (default: ${SCHEDULER_IMAGE})
${addressHelp(PORT)}
${installHelp}
  --quiet             serve without printing the configuration`;

/** The size limit of a request body. It's enough for 5,000 Node objects of 13 kB each. */
const BODY_BYTES_MAX = 64 * 1024 * 1024;
/** The time limit for a plugin call. It's just below kube-scheduler's timeout, so our error gets there. */
const TIMEOUT_MS = TIMEOUT_SECONDS * 1_000 - 200;
/** The largest plugin weight. In kube-scheduler's configuration, a weight is an int32. */
const WEIGHT_MAX = 2 ** 31 - 1;

type Thread = ProgramThread<PluginCall, RouteResponse>;

export async function run(args: string[]): Promise<void> {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      ...addressFlags,
      ...installFlags,
      config: { type: 'string' },
      weight: { type: 'string' },
      kubeconfig: { type: 'string' },
      manifests: { type: 'boolean' },
      'scheduler-image': { type: 'string', default: SCHEDULER_IMAGE },
      quiet: { type: 'boolean' },
    },
  });
  const { image, 'scheduler-image': schedulerImage } = values;
  checkSchedulerImage(schedulerImage);
  const file = requireOneFile(positionals);
  const installation = parseInstallation(file, values);
  const credentials = image ? undefined : findCredentials(values.kubeconfig);
  const weight =
    values.weight === undefined ? undefined : parseWholeNumber('--weight', values.weight, 1, WEIGHT_MAX);
  const options: PluginOptions = { file, config: values.config, weight, credentials, timeoutMs: TIMEOUT_MS };
  const thread: Thread = new ProgramThread(new URL('./thread.ts', import.meta.url), options);
  const plugins = await thread.start<PluginProgram>();
  const limitations = describeLimitations(plugins);
  const comments = [
    `This scheduler only places Pods with schedulerName: ${installation.name}.`,
    ...limitations,
  ];
  if (image) {
    process.stdout.write(
      toYaml(comments, buildSchedulerManifests(plugins, installation, schedulerImage, { image, weight })),
    );
    return;
  }
  const address = await resolveServiceAddress(values, {
    port: PORT,
    tlsOnLoopback: Boolean(values.manifests),
  });
  for (const limitation of limitations) log('warn', limitation);
  await runService({
    name: 'extender',
    address,
    routes: new Map(
      (['filter', 'prioritize', 'preempt'] as const).map((verb) => [`/${verb}`, verbRoute(verb, thread)]),
    ),
    bodyBytesMax: BODY_BYTES_MAX,
    isReady: () => isReady(thread),
    failed: thread.failed,
    instructions(url) {
      if (values.quiet) return '';
      const endpoint = { url, ca: address.tls?.ca, watches: Boolean(credentials) };
      if (values.manifests)
        return toYaml(comments, buildSchedulerManifests(plugins, installation, schedulerImage, endpoint));
      const kubeconfig =
        credentials && credentials !== 'in-cluster' ? ensureSingleKubeconfig(credentials) : undefined;
      return toYaml(comments, [
        buildSchedulerConfiguration(plugins, installation.name, endpoint, kubeconfig),
      ]);
    },
  });
}

/**
 * Finds credentials where kubectl does: --kubeconfig, KUBECONFIG, ~/.kube/config, or the Pod's service
 * account.
 */
function findCredentials(flag: string | undefined): Credentials | undefined {
  if (flag) return [resolve(flag)];
  const { KUBECONFIG, KUBERNETES_SERVICE_HOST } = process.env;
  const files = (KUBECONFIG || join(homedir(), '.kube/config'))
    .split(delimiter)
    .filter((file) => existsSync(file));
  if (files.length > 0) return files.map((file) => resolve(file));
  return KUBERNETES_SERVICE_HOST && !KUBECONFIG ? 'in-cluster' : undefined;
}

const verbRoute =
  (verb: VerbCall['verb'], thread: Thread): Route =>
  async (body) => {
    const outcome = await thread.call({ verb, body }, TIMEOUT_MS);
    return 'output' in outcome ? outcome.output : respondWithFailure({ verb, body }, outcome.error);
  };

async function isReady(thread: Thread): Promise<boolean> {
  if (!thread.ready) return false;
  const outcome = await thread.call('ready', TIMEOUT_MS);
  return 'output' in outcome && outcome.output.result === 'ok';
}
