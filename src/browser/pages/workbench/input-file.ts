/** The file that a workbench's rule is tried on. */
import { fileIn } from '../../../runtime/card-text.ts';

const READS = /(?:\bcluster:\s*readFile|\.sendEach)\(\s*['"`]([\w.-]+)/;

/** In a class, the program may read another cluster. */
export const fileTriedOn = (text: string): string =>
  READS.exec(fileIn(text) ?? '')?.[1] ??
  (fileIn(text, 'objects.yaml') === undefined ? 'cluster.yaml' : 'objects.yaml');

/** Comments and empty lines don't count. */
export function hasBooksInput(text: string, original: string): boolean {
  const file = fileTriedOn(text);
  const contentIn = (card: string): string | undefined =>
    fileIn(card, file)
      ?.replace(/^\s*(?:#.*)?(?:\n|$)/gm, '')
      .trimEnd();
  const own = contentIn(text);
  const books = contentIn(original);
  return own === books || (books !== undefined && own === withOldSamples(books));
}

/** Saved work may have these versions of the Pods `digest`, `no-labels` and `has-sidecar`. */
const withOldSamples = (objects: string): string =>
  objects
    .replace(/@sha256:\w+/, `@sha256:${'4c0f'.repeat(16)}`)
    .replace(
      /\s+containers:\s+- name: shell\n.*\n.*/,
      ' { containers: [{ name: shell, image: busybox:1.37 }] }',
    )
    .replace(/- name: log\n.*\n.*/, '- { name: log, image: busybox:1.37 }');
