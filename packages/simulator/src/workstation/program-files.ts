/** Loads the YAML files next to a program: from `host.files` in a browser, or from the disk in Node.js. */
import { EncodingError, findUnreadableLine, lossyFileText } from '../api/encoding/file-text.ts';
import { host } from '../sim/host.ts';

type Files = Readonly<Record<string, string>>;

/** The part of Node's fs module that this file uses. */
interface Disk {
  readdirSync(folder: string): string[];
  readFileSync(path: string): Uint8Array;
}

declare const process: { readonly argv: readonly string[]; getBuiltinModule(name: string): unknown };

export { FileError } from '../sim/file-error.ts';

/**
 * Returns the text of a YAML file next to the program: `readFile('pod.yaml')`. In the book, those are the card's other
 * tabs. In Node.js, they're in the folder of `NAME.ts`, or in its subfolder `NAME`. kubectl's `-f` finds the same files.
 */
export function readFile(name: string): string {
  const text = programFiles()[name.replace(/^\.\//, '')];
  if (typeof text !== 'string') throw new Error(`There's no YAML file called ${name} next to this program.`);
  // Files from the disk are decoded lossily, so that one that the program doesn't use can't stop it.
  const line = typeof process !== 'undefined' && findUnreadableLine(text);
  if (line) throw new EncodingError(line, name);
  return text;
}

export const programFiles = (): Files =>
  (host.files ??= typeof process === 'undefined' ? {} : filesNextTo(process.argv[1] ?? ''));

/**
 * Reads the YAML files next to `NAME.ts` and in the subfolder `NAME`. `program` is the absolute path of
 * `NAME.ts`.
 */
export function filesNextTo(program: string): Files {
  const disk = (): Disk => process.getBuiltinModule('node:fs') as Disk;
  const files = [program.replace(/[^/\\]*$/, ''), program.replace(/\.\w+$/, '/')].flatMap((folder) =>
    ifReadable(() => disk().readdirSync(folder))
      .filter((name) => /\.ya?ml$/.test(name))
      .flatMap((name) => ifReadable(() => [[name, lossyFileText(disk().readFileSync(folder + name))]])),
  );
  return Object.fromEntries(files);
}

function ifReadable<Item>(read: () => Item[]): Item[] {
  try {
    return read();
  } catch {
    // Ignore the error: most programs have no subfolder, and kubectl or `readFile` reports a missing file.
    return [];
  }
}
