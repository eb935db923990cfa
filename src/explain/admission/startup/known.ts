/** Which containers the simulation knows well enough to trust their failures. */
import type { Container, Pod } from '#engine';
import type { Probe } from '../../../engine/api/generated/core-v1.ts';
import { imageReference, parseReference } from '../../../engine/api/image-reference.ts';
import { exists } from '../../../engine/containerd/images/image-names.ts';
import { hasStandInProgram } from '../../../engine/containerd/images/image-programs.ts';
import { isInCatalog } from '../../../engine/containerd/images/registry.ts';
import { containersOf } from './changed-pods.ts';

/** What we don't know about a Pod. */
export type Unknown = 'image' | 'command' | 'data';

/** Another registry's `library/nginx` may be a rebuild, and a digest may be anything. */
export function hasKnownImage({ image = '' }: Container): boolean {
  if (!imageReference.test(image) || image.includes('@')) return false;
  const reference = parseReference(image);
  return reference.registry === 'docker.io' && isInCatalog(reference) && exists(reference);
}

/** A command as one line, without a shell around it. */
const lineOf = (command: readonly string[]): string =>
  command
    .join(' ')
    .trim()
    .replace(/^(?:\/bin\/)?sh -c /, '')
    .replace(/^(?:\/usr)?\/bin\//, '');

const SECONDS: Readonly<Record<string, number>> = { m: 60, h: 3_600, d: 86_400 };

/** For how many seconds a command waits. Undefined if it does anything else. */
export function sleepOf(command: readonly string[]): number | undefined {
  const line = lineOf(command);
  if (line === 'sleep infinity' || line === 'tail -f /dev/null') return Number.POSITIVE_INFINITY;
  const [, amount, unit = ''] = /^sleep (\d+(?:\.\d+)?)([smhd]?)$/.exec(line) ?? [];
  return amount ? Number(amount) * (SECONDS[unit] ?? 1) : undefined;
}

const isIdle = (command: readonly string[]): boolean =>
  command.length === 0 || sleepOf(command) !== undefined;

/** Matches the commands that fail on any cluster if they fail on ours. The known images have an empty /tmp. */
const PLAIN_CHECK =
  /^(?:false|exit \d+|(?:cat|ls|stat|test -[defrs]) \/tmp\/[\w./-]+|(?:curl|wget|nc) (?:-\S+ )*(?:http:\/\/)?(?:localhost|127\.0\.0\.1)\b[\w:/ .-]*(?:\|\| exit \d+)?)$/;

/** Undefined if the failure of a probe or a `postStart` hook only depends on the Pod. */
export function unknownInCheck(
  { exec, httpGet, tcpSocket }: Probe,
  output: string,
  { spec }: Pod,
): Unknown | 'cluster' | undefined {
  // The node may have a server on that port.
  if (!exec) return (httpGet ?? tcpSocket)?.host || spec.hostNetwork ? 'cluster' : undefined;
  const { command = [] } = exec;
  const lacksProgram = /^exec: ".*(?:not found|no such file)/.test(output);
  return lacksProgram || isIdle(command) || PLAIN_CHECK.test(lineOf(command)) ? undefined : 'command';
}

/** The stand-in for such an image's program answers on every port, so it passes any probe. */
export const passesAnyProbe = ({ image = '' }: Container): boolean =>
  hasStandInProgram(parseReference(image));

/** Undefined if nothing that we'd have to make up goes into the Pod's programs. */
export function unknownIn(pod: Pod): Unknown | undefined {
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
