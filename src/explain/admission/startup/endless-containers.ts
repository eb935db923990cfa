/** Recognizes containers that never exit, which keep a Job from finishing, or any Pod in Init. */

import { parseReference } from '@one-pod/simulator/api/image-reference.ts';
import { mayHaveProgram } from '@one-pod/simulator/internal/containerd/images/image-programs.ts';
import { Registry } from '@one-pod/simulator/internal/containerd/images/registry.ts';
import { baseName } from '@one-pod/simulator/internal/linux/files.ts';
import type { Container } from '#engine';
import { normalizeCommand, sleepSecondsOf } from '../../manifest/commands.ts';
import type { ChangedPod } from './changed-pods.ts';
import { hasKnownImage } from './known.ts';

const SERVER_IMAGE = /^library\/(?:nginx|httpd|redis|memcached|mongo|caddy|traefik)$/;
const PAUSE_IMAGE = /^registry\.k8s\.io\/pause(?::|$)/;
const ENDLESS_COMMANDS = [
  // With -F, tail even waits for a missing file.
  /^tail (?:-n ?\S+ )?-F [^\s;&|]+$/,
  /^while (?:true|:|sleep \d+) ?[;\n](?!.*\b(?:break|exit|exec|kill)\b).*\bdone;?$/s,
  /^nginx -g ['"]?daemon off;['"]?$/,
];
/** Matches the messages that a script prints before its main command, as in `echo ready; sleep infinity`. */
const LEADING_ECHOES = /^(?:echo [^;&|\n]*(?:;|&&|\n)\s*)+(?:exec )?/;

/** Returns the name of a container that mutating admission added to `containers`, and that never exits. */
export function findEndlessAddition({ before, after }: ChangedPod): string | undefined {
  // With a shared process namespace, the Pod's own container can end the added one.
  if (after.spec.shareProcessNamespace) return undefined;
  return after.spec.containers.find(
    (container) =>
      neverExits(container) && !before.spec.containers.some(({ name }) => name === container.name),
  )?.name;
}

/** Returns the name of an added init container that never exits, and isn't a sidecar. */
export const findEndlessInitAddition = ({ before, after }: ChangedPod): string | undefined =>
  after.spec.initContainers?.find(
    (container) =>
      container.restartPolicy !== 'Always' &&
      neverExits(container) &&
      !before.spec.initContainers?.some(({ name }) => name === container.name),
  )?.name;

export function neverExits(container: Container): boolean {
  const { image = '', command = [], args = [] } = container;
  // An unknown image's entrypoint could do anything with its arguments.
  if (command.length === 0 && !hasKnownImage(container)) return PAUSE_IMAGE.test(image);
  const words = [...command, ...args];
  if (words.length === 0) return SERVER_IMAGE.test(parseReference(image).repository);
  // A container fails at once if its image lacks the program, as busybox lacks bash.
  const program = `/bin/${baseName(words[0] ?? '')}`;
  if (hasKnownImage(container) && !mayHaveProgram(new Registry().image(parseReference(image)), program))
    return false;
  const line = normalizeCommand(words).replace(LEADING_ECHOES, '');
  return (
    sleepSecondsOf([line]) === Number.POSITIVE_INFINITY ||
    ENDLESS_COMMANDS.some((pattern) => pattern.test(line))
  );
}
