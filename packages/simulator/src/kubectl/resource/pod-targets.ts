/**
 * Picks the Pod and container for commands such as `logs` and `exec`, from `nginx`, `pod/nginx` or
 * `deploy/web`.
 * Source: k8s.io/kubectl/pkg/polymorphichelpers/helpers.go, pkg/cmd/util/podcmd/podcmd.go.
 */

import type { Pod } from '../../api/generated/core-v1.ts';
import type { KubeList, KubeObject } from '../../api/object.ts';
import { selectorText } from '../../api/selector-text.ts';
import type { Labels } from '../../api/selectors.ts';
import { quote } from '../command-line/flags.ts';
import { CommandError, ExitError, INTERRUPTED, usageError } from '../errors/errors.ts';
import { logVerbose } from '../errors/klog.ts';
import { accept } from '../rest/media-types.ts';
import type { Session } from '../session.ts';
import { getNamed } from './named-object.ts';
import { attachOrder, loggingOrder, sortPods } from './pod-order.ts';
import { resourcePath } from './resources.ts';
import { resolveTargets } from './targets.ts';

/**
 * Fetches the object that `POD` or `TYPE/NAME` refers to. If `word` is undefined, reads the object from `-f`.
 */
export async function fetchTargetObject(session: Session, word: string | undefined): Promise<KubeObject> {
  const { flags, command } = session;
  if (flags.changed('pod-running-timeout') && flags.micros('pod-running-timeout') <= 0) {
    const why = '--pod-running-timeout must be higher than zero';
    throw command === 'kubectl logs' ? new CommandError(why) : usageError(command, why);
  }
  if (word === undefined) return objectInFile(session);
  const [target] = await resolveTargets(session, [word.includes('/') ? word : `pods/${word}`]);
  if (!target) throw new CommandError('expected a resource');
  const { namespace } = session;
  const path = resourcePath(target, namespace);
  return getNamed(session, { method: 'GET', path }, target.type.namespaced ? namespace : '');
}

/** The object in the file that `-f` names. kubectl doesn't ask the server for the object. */
async function objectInFile(session: Session): Promise<KubeObject> {
  const { sim } = session.environment;
  const [{ readOrFetchInfos }, { asGoPrints }] = await sim.load(() =>
    Promise.all([import('./builder.ts'), import('../create/generator.ts')]),
  );
  const { infos, errors } = await readOrFetchInfos(session, []);
  const [info] = infos;
  if (!info) throw errors[0] ?? new CommandError('expected a resource');
  if (infos.length > 1) throw new CommandError('cannot exec into multiple objects at a time');
  return asGoPrints(info.type.group, { ...info.object }) as unknown as KubeObject;
}

/**
 * Returns the Pods that the object selects, the best for `action` first, or the object itself if it's a Pod.
 * If there are none, waits up to `--pod-running-timeout` for one.
 */
export async function findPodsFor(
  session: Session,
  object: KubeObject,
  action: 'attach to' | 'get the logs from' = 'attach to',
): Promise<readonly [Pod, ...Pod[]]> {
  if (object.kind === 'Pod') return [object as Pod];
  const path = `/api/v1/namespaces/${object.metadata.namespace}/pods`;
  const query = { labelSelector: selectorOf(object, action) };
  const list = await session.request<KubeList<Pod>>({ method: 'GET', path, query, accept: accept.protobuf });
  const [first, ...others] = sortPods(list.items ?? [], action === 'attach to' ? attachOrder : loggingOrder);
  if (first) return [first, ...others];
  const resourceVersion = list.metadata.resourceVersion ?? '';
  const watch = await session.watch(path, { ...query, resourceVersion }, accept.protobuf);
  const timeout = session.flags.micros('pod-running-timeout');
  const cancel = session.environment.sim.after(timeout, () => watch.stop());
  const event = await watch.events.receive();
  cancel();
  watch.stop();
  if (session.interrupted) throw new ExitError(INTERRUPTED);
  if (event?.type !== 'ADDED') throw new CommandError('timed out waiting for the condition');
  return [event.object as Pod];
}

const kindsWithPods = /^(DaemonSet|Deployment|Job|ReplicaSet|ReplicationController|Service|StatefulSet)$/;

function selectorOf(object: KubeObject, action: string): string {
  const { kind, apiVersion, metadata } = object;
  const { selector } = (object as KubeObject & { spec?: { selector?: object } }).spec ?? {};
  const goType = `*${apiVersion.split('/').at(-1)}.${kind}`;
  const fail = (why: string): CommandError => new CommandError(`cannot ${action} ${goType}: ${why}`);
  if (!kindsWithPods.test(kind)) throw fail(`selector for ${goType} not implemented`);
  if (kind === 'Service' && !selector)
    throw fail(`invalid service '${metadata.name}': Service is defined without a selector`);
  return selectorText(apiVersion === 'v1' ? { matchLabels: selector as Labels } : selector);
}

/** Lists a Pod's containers for a message, such as `nginx, debugger-x (ephem), setup (init)`. */
export function containerNames({ spec }: Pod): string {
  const names = (list: readonly { readonly name: string }[] = [], note = ''): string[] =>
    list.map(({ name }) => name + note);
  return [
    ...names(spec.containers),
    ...names(spec.ephemeralContainers, ' (ephem)'),
    ...names(spec.initContainers, ' (init)'),
  ].join(', ');
}

const DEFAULT_CONTAINER = 'kubectl.kubernetes.io/default-container';

/**
 * Picks a container: the requested one, the one in the default-container annotation, or else the first. In
 * the last case, prints a note if the Pod has others.
 */
export function pickContainer(
  session: Session,
  pod: Pod,
  requested: string,
  quiet: boolean = session.flags.on('quiet'),
  notes: { stderr: string } = session,
): string {
  const { spec, metadata } = pod;
  const all = [...spec.containers, ...(spec.initContainers ?? []), ...(spec.ephemeralContainers ?? [])];
  const preferred = metadata.annotations?.[DEFAULT_CONTAINER];
  const has = (name: string): boolean => all.some((container) => container.name === name);
  // The real `kubectl logs` differs: it has no `-v` lines here, and skips a default that the Pod doesn't
  // have.
  const isLogs = session.command === 'kubectl logs';
  let wanted = requested || preferred;
  if (!requested && preferred && !isLogs)
    logVerbose(session, 4, 'podcmd.go:67', `Attempting default container name from annotation ${preferred}`);
  if (!requested && preferred && isLogs && !has(preferred)) {
    notes.stderr += `Default container name ${quote(preferred)} not found in pod ${metadata.name}\n`;
    wanted = '';
  }
  if (wanted && !has(wanted))
    throw new CommandError(
      `container ${wanted} is not valid for pod ${metadata.name} out of: ${containerNames(pod)}`,
    );
  if (wanted) return wanted;
  const name = spec.containers[0]?.name ?? '';
  if (all.length > 1 && !quiet)
    notes.stderr += `Defaulted container ${quote(name)} out of: ${containerNames(pod)}\n`;
  if (!isLogs) logVerbose(session, 4, 'podcmd.go:84', `Using the first container in a pod: ${name}`);
  return name;
}
