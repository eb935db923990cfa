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
  const [own, books] = [text, original].map((each) =>
    fileIn(each, file)
      ?.replace(/^\s*(?:#.*)?(?:\n|$)/gm, '')
      .trimEnd(),
  );
  return own === books;
}
