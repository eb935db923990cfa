/** Decides which containers are simulated accurately enough that their failures can be trusted. */

import type { Probe } from '@one-pod/simulator/api/generated/core-v1.ts';
import { imageReference, parseReference } from '@one-pod/simulator/api/image-reference.ts';
import { imageExists } from '@one-pod/simulator/internal/containerd/images/image-names.ts';
import { hasStandInProgram } from '@one-pod/simulator/internal/containerd/images/image-programs.ts';
import { isInCatalog } from '@one-pod/simulator/internal/containerd/images/registry.ts';
import type { Container, Pod } from '#engine';
import { normalizeCommand, sleepSecondsOf } from '../../manifest/commands.ts';
import { containersOf } from './changed-pods.ts';

/**
 * The part of a Pod that can't be simulated accurately. `data` is what it reads from volumes or other
 * objects.
 */
export type UnknownPart = 'image' | 'command' | 'data';

/**
 * Whether a container uses a Docker Hub image from the engine's catalog. Other registries and digests don't
 * count, because their contents may differ.
 */
export function hasKnownImage({ image = '' }: Container): boolean {
  if (!imageReference.test(image) || image.includes('@')) return false;
  const reference = parseReference(image);
  return reference.registry === 'docker.io' && isInCatalog(reference) && imageExists(reference);
}

const isIdle = (command: readonly string[]): boolean =>
  command.length === 0 || sleepSecondsOf(command) !== undefined;

/** Matches the commands that fail on any cluster if they fail on ours. The known images have an empty /tmp. */
const PLAIN_CHECK =
  /^(?:false|exit \d+|(?:cat|ls|stat|test -[defrs]) \/tmp\/[\w./-]+|(?:curl|wget|nc) (?:-\S+ )*(?:http:\/\/)?(?:localhost|127\.0\.0\.1)\b[\w:/ .-]*(?:\|\| exit \d+)?)$/;

/**
 * Returns the reason to distrust the failure of a probe or a `postStart` hook, or undefined if it would fail
 * on any cluster.
 */
export function findUnknownInProbe(
  { exec, httpGet, tcpSocket }: Probe,
  output: string,
  { spec }: Pod,
): UnknownPart | 'cluster' | undefined {
  // With `host` or `hostNetwork`, a server outside the Pod might answer on a real cluster.
  if (!exec) return (httpGet ?? tcpSocket)?.host || spec.hostNetwork ? 'cluster' : undefined;
  const { command = [] } = exec;
  const lacksProgram = /^exec: ".*(?:not found|no such file)/.test(output);
  return lacksProgram || isIdle(command) || PLAIN_CHECK.test(normalizeCommand(command))
    ? undefined
    : 'command';
}

/**
 * Whether the engine runs a stand-in for the image's program. Stand-ins answer on every port, so probes pass.
 */
export const passesAnyProbe = ({ image = '' }: Container): boolean =>
  hasStandInProgram(parseReference(image));

/**
 * Returns the first part of a Pod that the simulation would have to make up, or undefined if there's none.
 */
export function findUnknownPart(pod: Pod): UnknownPart | undefined {
  const containers = containersOf(pod);
  if (!containers.every(hasKnownImage)) return 'image';
  if (containers.some(({ command = [], args = [] }) => !isIdle([...command, ...args]))) return 'command';
  const empty = pod.spec.volumes?.filter(({ emptyDir }) => emptyDir).map(({ name }) => name) ?? [];
  const readsData = ({ env = [], envFrom = [], volumeMounts = [] }: Container): boolean =>
    envFrom.length > 0 ||
    env.some(({ valueFrom }) => valueFrom) ||
    volumeMounts.some(({ name }) => !empty.includes(name));
  return containers.some(readsData) ? 'data' : undefined;
}
