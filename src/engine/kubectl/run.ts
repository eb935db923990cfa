/**
 * `kubectl run`: from the command line to a Pod (step 1), to the server (step 4), to the printed line (step 11).
 * Source: k8s.io/kubectl/pkg/cmd/run/run.go and pkg/generate/versioned/run.go, `BasicPod`.
 */

import { deepFreeze, type KubeObject } from '../api/object.ts';
import { onDemand } from '../sim/on-demand.ts';
import { type DryRun, dryRunNote } from './dry-run.ts';
import { CommandError } from './errors.ts';
import type { FlagSpecs, Flags } from './flags.ts';
import { outputFlags, printerFor } from './output.ts';
import { nameOf, type Printable } from './printable.ts';
import type { Session } from './session.ts';

export const runFlags: FlagSpecs = {
  ...outputFlags,
  annotations: { kind: 'strings' },
  attach: { kind: 'bool' },
  cascade: { kind: 'string', initial: 'background', bare: 'background' },
  command: { kind: 'bool' },
  'detach-keys': { kind: 'string' },
  'dry-run': { kind: 'string', initial: 'none', bare: 'unchanged' },
  env: { kind: 'strings' },
  expose: { kind: 'bool' },
  'field-manager': { kind: 'string', initial: 'kubectl-run' },
  filename: { kind: 'strings', short: 'f' },
  force: { kind: 'bool' },
  'grace-period': { kind: 'int', initial: '-1' },
  image: { kind: 'string' },
  'image-pull-policy': { kind: 'string' },
  kustomize: { kind: 'string', short: 'k' },
  labels: { kind: 'string', short: 'l' },
  'leave-stdin-open': { kind: 'bool' },
  'override-type': { kind: 'string', initial: 'merge' },
  overrides: { kind: 'string' },
  'pod-running-timeout': { kind: 'duration', initial: '1m0s' },
  port: { kind: 'string' },
  privileged: { kind: 'bool' },
  quiet: { kind: 'bool', short: 'q' },
  recursive: { kind: 'bool', short: 'R' },
  restart: { kind: 'string', initial: 'Always' },
  rm: { kind: 'bool' },
  'save-config': { kind: 'bool' },
  stdin: { kind: 'bool', short: 'i' },
  timeout: { kind: 'duration' },
  tty: { kind: 'bool', short: 't' },
  wait: { kind: 'bool' },
};

export async function run(session: Session): Promise<void> {
  const { flags } = session;
  if (!flags.changed('image')) throw new CommandError('required flag(s) "image" not set');
  const dryRun = await dryRunOf(session);
  const { namespace } = session;
  const printer = await printerFor(session, {});
  const { sim } = session.environment;
  const more = needsMore(session) ? await sim.load(() => import('./run-check.ts')) : undefined;
  more?.checkRun(session, dryRun);
  const generated = await sim.complete(() => buildPod(flags));
  const pod = deepFreeze(more ? await more.completed(session, generated, dryRun) : generated);
  session.emit('object.built', { object: pod });
  const manager = flags.get('field-manager');
  // region: answer
  const created =
    dryRun === 'client'
      ? pod
      : await session.request<KubeObject>({
          method: 'POST',
          path: `/api/v1/namespaces/${more?.escaped(namespace) ?? namespace}/pods`,
          query: { ...(dryRun === 'server' && { dryRun: 'All' }), ...(manager && { fieldManager: manager }) },
          body: pod,
        });
  if (more?.goesOn(flags)) return more.finishRun(session, created, dryRun, printer);
  const object = created as unknown as Printable;
  session.stdout += printer ? printer(object) : `${nameOf(object)} created${dryRunNote[dryRun]}\n`;
  // endregion
}

/** Source: `cmdutil.GetDryRunStrategy`. */
export async function dryRunOf(session: Session): Promise<DryRun> {
  const value = session.flags.get('dry-run');
  if (value === 'none' || value === 'client' || value === 'server') return value;
  const { oddDryRun } = await session.environment.sim.load(() => import('./run-check.ts'));
  return oddDryRun(session, value);
}

const plainFlags = /^(annotations|command|dry-run|env|image|labels|output|port)$/;
const plainImage = /^[a-z0-9]+(?:[./-][a-z0-9]+)*(?::\w[\w.]{0,127})?$/;

/** Whether the line may be wrong, or asks for more than the generator does. */
const needsMore = ({ flags, isPlain }: Session): boolean =>
  !isPlain ||
  flags.args.length === 0 ||
  !plainImage.test(flags.get('image')) ||
  !flags.names.every((name) => plainFlags.test(name));

/** The Pod as it is sent, its fields in the order of the API's Go structs. */
function buildPod(flags: Flags): Readonly<Record<string, unknown>> {
  // region: generator
  const [name = '', ...words] = flags.args;
  if (!name) throw new CommandError('Parameter: name is required');
  const env = flags.all('env').map(parseEnv);
  const annotations = parseAnnotations(flags.all('annotations'));
  const labels = parseLabels(flags.get('labels')) ?? { run: name };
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
  // endregion
}

/** Few lines have any of these. */
const values = onDemand(() => import('./run-values.ts'));

const parseLabels = (spec: string) => (spec ? values().parseLabels(spec) : undefined);

const parseAnnotations = (specs: readonly string[]) =>
  specs.length > 0 ? values().parseAnnotations(specs) : undefined;

const parseEnv = (spec: string) => values().parseEnv(spec);

const parsePort = (text: string): number => values().parsePort(text);
