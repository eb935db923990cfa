/** What `kubectl run` checks and adds for a line with more than a name and an image. Source: k8s.io/kubectl/pkg/cmd/run/run.go, `Run`. */

import type { Pod } from '../api/core-v1.ts';
import { imageReference } from '../api/image-reference.ts';
import { recorded } from './change-cause.ts';
import { propagationOf } from './delete-options.ts';
import type { DryRun } from './dry-run.ts';
import { CommandError, usageError } from './errors.ts';
import { boolOf, type Flags, quote } from './flags.ts';
import { klog } from './klog.ts';
import { checkSegment } from './path-segment.ts';
import type { Printer } from './printable.ts';
import type { Session } from './session.ts';

export { escaped } from './path-segment.ts';

const attaches = (flags: Flags): boolean => flags.on(flags.changed('attach') ? 'attach' : 'stdin');

/** Throws a UsageError or CommandError for what cannot be run. */
export function checkRun(session: Session, dryRun: DryRun): void {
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

type Json = Readonly<Record<string, unknown>>;

/** The generated Pod as the other flags change it. */
export async function completed(session: Session, generated: Json, dryRun: DryRun): Promise<Json> {
  const {
    flags,
    environment: { sim },
  } = session;
  addInput(generated, flags);
  if (!session.isPlain) await (await sim.load(() => import('./discovery.ts'))).typeOfKind(session, 'Pod');
  const overrides = flags.get('overrides') && (await sim.load(() => import('./overrides.ts')));
  const pod = recorded(
    session,
    overrides ? await sim.complete(() => overrides.overridden(generated, flags)) : generated,
  );
  if (dryRun === 'client') return within(flags.get('namespace'), pod);
  checkSegment('namespace', session.namespace);
  return flags.on('save-config')
    ? (await sim.load(() => import('./last-applied.ts'))).typedWithLastApplied(pod)
    : pod;
}

/** The path says the namespace; where nothing is sent, the object does, if a flag named one. */
function within(namespace: string, pod: Json): Json {
  const { name, namespace: _, ...metadata } = pod.metadata as Json;
  return namespace ? { ...pod, metadata: { name, namespace, ...metadata } } : pod;
}

/** Whether there's more to do than to say that the Pod was created. */
export const goesOn = (flags: Flags): boolean => attaches(flags) || flags.on('expose');

export async function finishRun(
  session: Session,
  created: unknown,
  dryRun: DryRun,
  printer: Printer | undefined,
): Promise<void> {
  const { exposeAndAttach } = await session.environment.sim.load(() => import('./run-attached.ts'));
  await exposeAndAttach(session, created as Pod, { dryRun, printer, attached: attaches(session.flags) });
}

/** What a container needs so that someone can type into its program. */
function addInput(generated: object, flags: Flags): void {
  const { spec } = generated as { spec: { containers: object[] } };
  Object.assign(spec.containers[0] as object, {
    ...(flags.on('stdin') && { stdin: true }),
    ...(flags.on('stdin') && !flags.on('leave-stdin-open') && { stdinOnce: true }),
    ...(flags.on('tty') && { tty: true }),
  });
}

/** `--dry-run` without a value, as it was written once, or one that is none. */
export function oddDryRun(session: Session, value: string): DryRun {
  const truth = boolOf(value);
  if (truth !== undefined) {
    const strategy = truth ? 'client' : 'none';
    klog(
      session,
      'W',
      `helpers.go:${truth ? 733 : 736}`,
      `--dry-run=${value} is deprecated (boolean value) and can be replaced with --dry-run=${strategy}.`,
    );
    return strategy;
  }
  if (value !== 'unchanged')
    throw new CommandError(`Invalid dry-run value (${value}). Must be "none", "server", or "client".`);
  klog(session, 'W', 'helpers.go:719', '--dry-run is deprecated and can be replaced with --dry-run=client.');
  return 'client';
}
