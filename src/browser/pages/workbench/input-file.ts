/** Identifies the YAML file that a workbench tests the reader's code on, such as cluster.yaml. */
import { fileIn } from '../../../runtime/card-text.ts';

const INPUT_FILE_CALL = /(?:\bcluster:\s*readFile|\.sendEach)\(\s*['"`]([\w.-]+)/;

/** Returns the name of the input file that the program reads. A workshop may use a non-default file. */
export const findInputFile = (text: string): string =>
  INPUT_FILE_CALL.exec(fileIn(text) ?? '')?.[1] ??
  (fileIn(text, 'objects.yaml') === undefined ? 'cluster.yaml' : 'objects.yaml');

/** Whether the input file is still the book's, ignoring comment lines and empty lines. */
export function hasBooksInput(text: string, original: string): boolean {
  const file = findInputFile(text);
  const contentIn = (card: string): string | undefined =>
    fileIn(card, file)
      ?.replace(/^\s*(?:#.*)?(?:\n|$)/gm, '')
      .trimEnd();
  return contentIn(text) === contentIn(original);
}
