/** Recognizes containers that never exit, which keep a Job from finishing whatever else its Pod runs. */
import type { Container } from '#engine';
import { parseReference } from '../../../engine/api/image-reference.ts';
import { normalizeCommand, sleepSecondsOf } from '../../manifest/commands.ts';
import type { ChangedPod } from './changed-pods.ts';
import { hasKnownImage } from './known.ts';

const SERVER_IMAGE = /^library\/(?:nginx|httpd|redis|memcached|mongo|caddy|traefik)$/;
const PAUSE_IMAGE = /^registry\.k8s\.io\/pause(?::|$)/;
/** Matches `tail -F`, which even waits for a missing file, and an infinite shell loop. */
const ENDLESS_COMMAND =
  /^tail (?:-n ?\S+ )?-F [^\s;&|]+$|^while (?:true|:)[;\n](?!.*\b(?:break|exit|exec|kill)\b).*\bdone;?$/s;

/** Returns the name of a container that mutating admission added to `containers`, and that never exits. */
export function findEndlessAddition({ before, after }: ChangedPod): string | undefined {
  // With a shared process namespace, the Pod's own container can end the added one.
  if (after.spec.shareProcessNamespace) return undefined;
  return after.spec.containers.find(
    (container) =>
      neverExits(container) && !before.spec.containers.some(({ name }) => name === container.name),
  )?.name;
}

export function neverExits(container: Container): boolean {
  const { image = '', command = [], args = [] } = container;
  // An unknown image's entrypoint could do anything with its arguments.
  if (command.length === 0 && !hasKnownImage(container)) return PAUSE_IMAGE.test(image);
  const words = [...command, ...args];
  if (words.length === 0) return SERVER_IMAGE.test(parseReference(image).repository);
  return sleepSecondsOf(words) === Number.POSITIVE_INFINITY || ENDLESS_COMMAND.test(normalizeCommand(words));
}
