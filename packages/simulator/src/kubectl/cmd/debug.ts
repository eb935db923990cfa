/**
 * `kubectl debug` adds a debug container to a running Pod or to a copy of it, or creates a Pod with access to
 * a node. Source: k8s.io/kubectl/pkg/cmd/debug/debug.go.
 */

import type { Container, ContainerState, Pod, PodSpec } from '../../api/generated/core-v1.ts';
import { imageReference } from '../../api/image-reference.ts';
import type { KubeObject } from '../../api/object.ts';
import { allContainers } from '../../api/pod-references.ts';
import { withSortedKeys } from '../../api/sorted-keys.ts';
import { type FlagSpecs, quote } from '../command-line/flags.ts';
import { CommandError, UsageError } from '../errors/errors.ts';
import { WAIT_LIMIT_MICROS } from '../errors/wait-limit.ts';
import { hasFileFlags, readFileTargets } from '../resource/builder.ts';
import { fetchTargetObject } from '../resource/pod-targets.ts';
import { waitForPod } from '../resource/wait-for-pod.ts';
import { accept } from '../rest/media-types.ts';
import { escapePathSegment } from '../rest/path-segment.ts';
import type { Session } from '../session.ts';
import { applyProfiles, profiles, warnAboutUser } from './debug-profiles.ts';
import { ATTACH_NOTICE, attachTo } from './exec.ts';
import { omitEmpty } from './records.ts';
import { sendDelete, sendGet, sendPost } from './requests.ts';
import { parseEnv } from './run-values.ts';
import { listFlag } from './shared-flags.ts';

export const debugFlags: FlagSpecs = {
  'arguments-only': { kind: 'bool' },
  attach: { kind: 'bool' },
  container: { kind: 'string', short: 'c' },
  'copy-to': { kind: 'string' },
  custom: { kind: 'string' },
  env: { kind: 'strings' },
  filename: { kind: 'strings', short: 'f' },
  image: { kind: 'string' },
  'image-pull-policy': { kind: 'string' },
  'keep-annotations': { kind: 'bool' },
  'keep-init-containers': { kind: 'bool', initial: 'true' },
  'keep-labels': { kind: 'bool' },
  'keep-liveness': { kind: 'bool' },
  'keep-readiness': { kind: 'bool' },
  'keep-startup': { kind: 'bool' },
  profile: { kind: 'string', initial: 'general' },
  quiet: { kind: 'bool', short: 'q' },
  replace: { kind: 'bool' },
  'same-node': { kind: 'bool' },
  'set-image': { kind: 'strings' },
  'share-processes': { kind: 'bool', initial: 'true' },
  stdin: { kind: 'bool', short: 'i' },
  target: { kind: 'string' },
  tty: { kind: 'bool', short: 't' },
};

export async function debug(session: Session): Promise<void> {
  const { flags } = session;
  const count = session.flags.beforeDash;
  const [names, program] = [flags.args.slice(0, count), flags.args.slice(count)];
  if (hasFileFlags(session))
    names.push(...(await readFileTargets(session, [], [])).map(({ type, name }) => `${type.plural}/${name}`));
  checkFlags(session, names, program);
  for (const name of names) {
    const object = await fetchTargetObject(session, name);
    const { kind, apiVersion, metadata } = object;
    if (kind !== 'Node' && kind !== 'Pod')
      throw new CommandError(`"${apiVersion.replace(/^v1$/, '/v1')}, Kind=${kind}" not supported by debug`);
    const { pod, container } =
      kind === 'Node'
        ? await debugNode(session, metadata.name ?? '', program)
        : await (flags.get('copy-to') ? debugByCopy : debugByEphemeralContainer)(
            session,
            object as Pod,
            program,
          );
    const attaches = flags.changed('attach') ? flags.on('attach') : flags.on('stdin');
    if (attaches && container) await attachWhenStarted(session, pod, container);
  }
}

function checkFlags(session: Session, names: readonly string[], program: readonly string[]): void {
  const { flags } = session;
  for (const name of ['env', 'set-image']) {
    const wrong = flags.all(name).find((list) => !list.includes('='));
    if (wrong !== undefined)
      throw new UsageError(
        `invalid argument ${quote(wrong)} for "--${name}" flag: ${wrong} must be formatted as key=value\nSee 'kubectl debug --help' for usage.`,
      );
  }
  const profile = flags.get('profile');
  if (!Object.hasOwn(profiles, profile)) throw new CommandError(`unknown profile: ${profile}`);
  const copies = flags.get('copy-to') !== '';
  const image = flags.get('image');
  const copyOnlyFlag = ['replace', 'same-node', 'set-image'].find((name) => flags.changed(name));
  const hasContainer = image || flags.get('container');
  if (flags.on('attach') && !hasContainer)
    throw new CommandError(
      'you must specify --container or create a new container using --image in order to attach.',
    );
  if (copies && program.length > 0 && !hasContainer)
    throw new CommandError('you must specify an existing container or a new image when specifying args.');
  if (copies && !image && !flags.changed('set-image') && program.length === 0)
    throw new CommandError('you must specify --image, --set-image or command arguments.');
  if (!copies && copyOnlyFlag) throw new CommandError(`--${copyOnlyFlag} may only be used with --copy-to.`);
  if (!copies && !image) throw new CommandError('you must specify --image when not using --copy-to.');
  if (image && !imageReference.test(image))
    throw new CommandError(`invalid image name ${quote(image)}: invalid reference format`);
  if (names.length === 0) throw new CommandError('NAME or filename is required for debug');
  const [pull, target] = [flags.get('image-pull-policy'), flags.get('target')];
  if (!['', 'Always', 'IfNotPresent', 'Never'].includes(pull))
    throw new CommandError(`invalid image pull policy: ${pull}`);
  for (const [name, each] of imagesToSet(session))
    if (!imageReference.test(each))
      throw new CommandError(
        `invalid image name ${quote(each)} for container ${quote(name)}: invalid reference format`,
      );
  if (target && copies)
    throw new CommandError('--target is incompatible with --copy-to. Use --share-processes instead.');
  if (target && !flags.on('quiet'))
    session.stdout += `Targeting container "${target}". If you don't see processes from this container it may be because the container runtime doesn't support this feature.\n`;
  if (flags.on('tty') && !flags.on('stdin'))
    throw new CommandError('-i/--stdin is required for containers with -t/--tty=true');
  if (profile === 'legacy')
    session.stderr +=
      '--profile=legacy is deprecated and planned to be removed in v1.39. It is recommended to specify other profile, for example "--profile=general".\n';
}

const imagesToSet = ({ flags }: Session): ReadonlyMap<string, string> =>
  new Map(listFlag(flags, 'set-image').map((pair) => pair.split(/=(.*)/) as [string, string]));

const pathOf = ({ namespace }: Session, name = ''): string =>
  `/api/v1/namespaces/${escapePathSegment(namespace)}/pods${name && `/${name}`}`;

const suffix = ({ environment }: Session): string => environment.sim.random('kubectl debug').suffix(5);

/** The name that `-c` gives the new container, or else a random one. */
function debuggerName(session: Session): string {
  const requestedName = session.flags.get('container');
  if (requestedName) return requestedName;
  const name = `debugger-${suffix(session)}`;
  if (!session.flags.on('quiet')) session.stdout += `Defaulting debug container name to ${name}.\n`;
  return name;
}

/** Builds the debug container from the flags. `original` is the container that it replaces in a Pod's copy. */
function containerFrom(
  { flags }: Session,
  name: string,
  program: readonly string[],
  original: Container = { name, resources: {}, terminationMessagePolicy: 'File' },
): Container {
  const { args, stdin: _, tty: __, ...kept } = original;
  return {
    ...kept,
    ...omitEmpty({ args: program.length === 0 && args }),
    ...omitEmpty({
      image: flags.get('image'),
      [flags.on('arguments-only') ? 'args' : 'command']: [...program],
      env: listFlag(flags, 'env').map(parseEnv),
      imagePullPolicy: flags.get('image-pull-policy'),
      stdin: flags.on('stdin'),
      tty: flags.on('tty'),
    }),
  };
}

async function debugByEphemeralContainer(
  session: Session,
  { metadata, spec }: Pod,
  program: readonly string[],
) {
  const target = session.flags.get('target');
  const container = debuggerName(session);
  const added = {
    ...applyProfiles(session, containerFrom(session, container, program)),
    ...(target && { targetContainerName: target }),
  };
  warnAboutUser(session, added, spec.securityContext?.runAsUser);
  // Without an explicit order, the new container would come first.
  const earlier = spec.ephemeralContainers?.map(({ name }) => ({ name }));
  const order = earlier && { '$setElementOrder/ephemeralContainers': [...earlier, { name: container }] };
  const pod = await session.request<Pod>({
    method: 'PATCH',
    accept: accept.protobuf,
    path: `${pathOf(session, metadata.name)}/ephemeralcontainers`,
    headers: { 'content-type': 'application/strategic-merge-patch+json' },
    body: { spec: { ...order, ephemeralContainers: [withSortedKeys(added)] } },
  });
  return { pod, container };
}

async function debugByCopy(session: Session, { metadata, spec }: Pod, program: readonly string[]) {
  const { flags } = session;
  const { ephemeralContainers: _, nodeName, ...kept } = spec;
  const exists = allContainers(kept).some(({ name }) => name === flags.get('container'));
  // kubectl removes labels and probes from the Pod's copy, but only if there's a debug container.
  const hasDebugContainer = flags.get('image') !== '' || exists;
  if (!hasDebugContainer && !flags.changed('set-image'))
    throw new CommandError('you must specify image when creating new container');
  const isLegacy = flags.get('profile') === 'legacy';
  const keeps = (part: string): boolean =>
    !hasDebugContainer || (isLegacy ? part !== 'labels' : flags.on(`keep-${part}`));
  const images = imagesToSet(session);
  const containers = spec.containers.map((each) => {
    const { livenessProbe, readinessProbe, startupProbe, ...rest } = each;
    const image = images.get(each.name) ?? images.get('*');
    return {
      ...rest,
      ...(livenessProbe && keeps('liveness') && { livenessProbe }),
      ...(readinessProbe && keeps('readiness') && { readinessProbe }),
      ...(startupProbe && keeps('startup') && { startupProbe }),
      ...(image && { image }),
    };
  });
  const initContainers = [...(spec.initContainers ?? [])];
  const container = hasDebugContainer ? debuggerName(session) : '';
  if (hasDebugContainer) {
    const isInit = initContainers.some(({ name }) => name === container);
    if (isInit && flags.get('custom'))
      throw new CommandError(`unable to find the ${container} container in the pod ${flags.get('copy-to')}`);
    const list: Container[] = isInit ? initContainers : containers;
    const at = exists ? list.findIndex(({ name }) => name === container) : list.length;
    list[at] = applyProfiles(session, containerFrom(session, container, program, list[at]));
    if (!isInit) warnAboutUser(session, list[at], spec.securityContext?.runAsUser);
  }
  const copy: PodSpec = {
    ...(hasDebugContainer && !isLegacy && { shareProcessNamespace: true }),
    ...kept,
    containers,
    ...(spec.initContainers && { initContainers: keeps('init-containers') ? initContainers : [] }),
    ...(nodeName && flags.on('same-node') && { nodeName }),
    ...(flags.changed('share-processes') && { shareProcessNamespace: flags.on('share-processes') }),
  };
  const { labels, annotations } = metadata;
  const pod = await createPod(session, copy, {
    name: flags.get('copy-to'),
    namespace: session.namespace,
    ...(labels && keeps('labels') && { labels }),
    ...(annotations && keeps('annotations') && { annotations }),
  });
  if (flags.on('replace')) {
    const path = pathOf(session, metadata.name);
    await sendDelete(session, path, { gracePeriodSeconds: 0 }, { accept: accept.protobuf });
  }
  return { pod, container };
}

/**
 * Creates a debug Pod on a node. Depending on the profile, it shares the node's processes, network and files.
 */
async function debugNode(session: Session, node: string, program: readonly string[]) {
  const { flags } = session;
  const container = flags.get('container') || 'debugger';
  const name = `node-debugger-${node}-${suffix(session)}`;
  if (!flags.on('quiet'))
    session.stdout += `Creating debugging pod ${name} with container ${container} on node ${node}.\n`;
  const root = 'host-root';
  const profile = flags.get('profile');
  const seesProcesses = !['baseline', 'restricted'].includes(profile);
  const seesFiles = seesProcesses && profile !== 'netadmin';
  const debugContainer = {
    ...containerFrom(session, container, program),
    ...(seesFiles && { volumeMounts: [{ name: root, mountPath: '/host' }] }),
  };
  const spec: PodSpec = {
    ...(seesFiles && { volumes: [{ name: root, hostPath: { path: '/' } }] }),
    // On a node, `general` adds no capability.
    containers: [applyProfiles(session, debugContainer, profile === 'general' ? 'baseline' : profile)],
    restartPolicy: 'Never',
    nodeName: node,
    ...(seesProcesses && { hostNetwork: true, hostPID: true, hostIPC: true }),
    tolerations: [{ operator: 'Exists' }],
  };
  const labels = { 'app.kubernetes.io/managed-by': 'kubectl-debug' };
  return { pod: await createPod(session, spec, { name, labels }), container };
}

function createPod(session: Session, spec: PodSpec, metadata: KubeObject['metadata']): Promise<Pod> {
  const pod = { kind: 'Pod', apiVersion: 'v1', metadata, spec };
  return sendPost(session, pathOf(session), pod, { accept: accept.protobuf });
}

/** Attaches to the container once it runs. If it has already exited, prints its log. */
async function attachWhenStarted(session: Session, { metadata }: Pod, container: string): Promise<void> {
  const stateOf = ({ status }: Pod): ContainerState | undefined =>
    [status.initContainerStatuses, status.containerStatuses, status.ephemeralContainerStatuses]
      .flat()
      .find((each) => each?.name === container)?.state;
  const hasStarted = (now: Pod): boolean => {
    const { running, terminated, waiting } = stateOf(now) ?? {};
    if (waiting?.message && !session.flags.on('quiet'))
      session.stderr += `Warning: container ${container}: ${waiting.message}\n`;
    return Boolean(running || terminated);
  };
  const pod = await waitForPod(session, metadata, hasStarted, WAIT_LIMIT_MICROS);
  const before = session.stdout;
  try {
    if (stateOf(pod)?.running) await attachTo(session, pod, container);
  } finally {
    // The container may have written all of its output before kubectl attached.
    const path = `${pathOf(session, metadata.name)}/log`;
    if ([before, before + ATTACH_NOTICE].includes(session.stdout) && !session.interrupted)
      session.stdout += await sendGet<string>(session, path, { query: { container }, client: 'stream' });
  }
}
