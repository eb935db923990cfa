/** Puts an error about a text on its line, if the text is one of the program's files. */

import { FileError } from '../../sim/file-error.ts';
import { host } from '../../sim/host.ts';
import { ClusterFileError } from '../export/cluster-file.ts';
import { PasteError } from '../export/pasted-yaml.ts';

export function fromFile<T>(text: unknown, read: () => T): T {
  try {
    return read();
  } catch (error) {
    const [file, content = ''] = Object.entries(host.files ?? {}).find(([, each]) => each === text) ?? [];
    if (!file || !(error instanceof Error)) throw error;
    throw new FileError(file, lineOf(error, content), error.message);
  }
}

/** kube-scheduler's messages have a line for bad YAML. Otherwise, they quote the field or the value. */
function lineOf(error: Error, text: string): number {
  const lines = text.split('\n');
  const nextWith = (from: number, key: string): number =>
    1 + lines.findIndex((each, at) => at + 1 >= from && each.includes(`${key}:`)) || from;
  if (error instanceof ClusterFileError) return error.path.reduce(nextWith, error.line);
  if (error instanceof PasteError) return error.line;
  const line = /\bline (\d+)/.exec(error.message)?.[1];
  const word = /"[^"\s]*?(\w+)"/.exec(error.message)?.[1] ?? '';
  const hasWord = (each: string): boolean => each.replace(/#.*/, '').split(/\W+/).includes(word);
  return line ? Number(line) : Math.max(1, 1 + lines.findIndex(hasWord));
}
