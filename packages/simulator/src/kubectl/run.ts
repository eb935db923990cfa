/**
 * Step 1, `kubectl run`: builds a Pod from the command line, sends the Pod to the API server, and prints the response.
 * Source: k8s.io/kubectl/pkg/cmd/run/run.go and pkg/generate/versioned/run.go, `BasicPod`.
 */

import type { Pod } from '../api/generated/core-v1.ts';
import { imageReference } from '../api/image-reference.ts';
import { deepFreeze, type KubeObject } from '../api/object.ts';
import { propagationOf } from './cmd/delete-options.ts';
import { parseAnnotations, parseEnv, parseLabels, parsePort } from './cmd/run-values.ts';
import { type DryRun, dryRunNote, parseDryRun } from './command-line/dry-run.ts';
import { type Flags, quote } from './command-line/flags.ts';
import { CommandError, usageError } from './errors/errors.ts';
import { loadPrinter } from './printers/output.ts';
import { type Printable, printedName } from './printers/printable.ts';
import { withChangeCause } from './resource/change-cause.ts';
import { typeOfKind } from './resource/discovery.ts';
import { checkSegment, escapePathSegment } from './rest/path-segment.ts';
import type { Session } from './session.ts';

type Json = Readonly<Record<string, unknown>>;

export async function run(session: Session): Promise<void> {
  const { flags } = session;
  const { sim } = session.environment;

  // 1. Check the flags. Without `--namespace`, the namespace comes from the kubeconfig.
  if (!flags.changed('image')) throw new CommandError('required flag(s) "image" not set');
  const dryRun = parseDryRun(session);
  const { namespace } = session;
  const printer = await loadPrinter(session, {});
  checkRun(session, dryRun);

  // 2. Build the Pod.
  const pod = deepFreeze(await finalizePod(session, buildPod(flags), dryRun));
  session.emit('object.built', { object: pod });

  // 3. Send it, and print the answer.
  const manager = flags.get('field-manager');
  const created =
    dryRun === 'client'
      ? pod
      : await session.request<KubeObject>({
          method: 'POST',
          path: `/api/v1/namespaces/${escapePathSegment(namespace)}/pods`,
          query: { ...(dryRun === 'server' && { dryRun: 'All' }), ...(manager && { fieldManager: manager }) },
          body: pod,
        });
  if (attaches(flags) || flags.on('expose')) {
    const { exposeAndAttach } = await sim.load(() => import('./cmd/run-attached.ts'));
    return exposeAndAttach(session, created as Pod, { dryRun, printer, attached: attaches(flags) });
  }
  const object = created as unknown as Printable;
  session.stdout += printer ? printer(object) : `${printedName(object)} created${dryRunNote[dryRun]}\n`;
}

/** Builds the Pod that the flags describe. The fields have the same order as in Kubernetes' Go types. */
function buildPod(flags: Flags): Json {
  const [name = '', ...words] = flags.args;
  if (!name) throw new CommandError('Parameter: name is required');
  const env = flags.all('env').map(parseEnv);
  const annotations = flags.changed('annotations') && parseAnnotations(flags.all('annotations'));
  const labels = flags.get('labels') ? parseLabels(flags.get('labels')) : { run: name };
  const port = flags.get('port');
  const pullPolicy = flags.get('image-pull-policy');
  const container = {
    name,
    image: flags.get('image'),
    ...(words.length > 0 && { [flags.on('command') ? 'command' : 'args']: words }),
    ...(port && { ports: [{ containerPort: parsePort(port) }] }),
    ...(env.length > 0 && { env }),
    resources: {},
    ...(pullPolicy && { imagePullPolicy: pullPolicy }),
    ...(flags.on('privileged') && { securityContext: { privileged: true } }),
    ...(flags.on('stdin') && { stdin: true }),
    ...(flags.on('stdin') && !flags.on('leave-stdin-open') && { stdinOnce: true }),
    ...(flags.on('tty') && { tty: true }),
  };
  return {
    kind: 'Pod',
    apiVersion: 'v1',
    metadata: { name, labels, ...(annotations && { annotations }) },
    spec: {
      containers: [container],
      restartPolicy: flags.get('restart') || 'Always',
      dnsPolicy: 'ClusterFirst',
    },
    status: {},
  };
}

/** Applies `--overrides`, `--record` and `--save-config` to the generated Pod. */
async function finalizePod(session: Session, generated: Json, dryRun: DryRun): Promise<Json> {
  const { flags } = session;
  const { sim } = session.environment;
  // Look up the Pod kind, as kubectl does. This only sends requests if the discovery cache is empty.
  await typeOfKind(session, 'Pod');
  const overrides = flags.get('overrides') && (await sim.load(() => import('./resource/overrides.ts')));
  const pod = withChangeCause(session, overrides ? overrides.applyOverrides(generated, flags) : generated);
  if (dryRun === 'client') return withNamespace(flags.get('namespace'), pod);
  checkSegment('namespace', session.namespace);
  if (!flags.on('save-config')) return pod;
  return (await sim.load(() => import('./apply/last-applied.ts'))).typedWithLastApplied(pod);
}

/** Adds the namespace to the Pod that `--dry-run=client` prints. A real request has it in the URL instead. */
function withNamespace(namespace: string, pod: Json): Json {
  const { name, namespace: _, ...metadata } = pod.metadata as Json;
  return namespace ? { ...pod, metadata: { name, namespace, ...metadata } } : pod;
}

const attaches = (flags: Flags): boolean => flags.on(flags.changed('attach') ? 'attach' : 'stdin');

/** Throws a CommandError if the flags are wrong or contradict each other. */
function checkRun(session: Session, dryRun: DryRun): void {
  const { flags, command } = session;
  propagationOf(session);
  if (flags.args.length === 0) throw usageError(command, 'NAME is required for run');
  if (flags.micros('pod-running-timeout') <= 0)
    throw usageError(command, '--pod-running-timeout must be higher than zero');
  const image = flags.get('image');
  if (!image) throw new CommandError('--image is required');
  if (!imageReference.test(image))
    throw new CommandError(`Invalid image name ${quote(image)}: invalid reference format`);
  if (flags.on('tty') && !flags.on('stdin')) {
    throw usageError(command, '-i/--stdin is required for containers with -t/--tty=true');
  }
  if (flags.on('expose') && !flags.get('port'))
    throw usageError(command, '--port must be set when exposing a service');
  const restart = flags.get('restart');
  if (!['', 'Always', 'OnFailure', 'Never'].includes(restart))
    throw usageError(command, `invalid restart policy: ${restart}`);
  if (flags.on('rm') && !attaches(flags))
    throw usageError(command, '--rm should only be used for attached containers');
  if (attaches(flags) && dryRun !== 'none')
    throw usageError(
      command,
      "--dry-run=[server|client] can't be used with attached containers options (--attach, --stdin, or --tty)",
    );
  const pull = flags.get('image-pull-policy');
  if (!['', 'Always', 'IfNotPresent', 'Never'].includes(pull))
    throw usageError(command, `invalid image pull policy: ${pull}`);
}
