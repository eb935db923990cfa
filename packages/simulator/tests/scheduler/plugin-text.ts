/** Reads the source code of the scheduler's built-in plugins, and applies edits to it. */
import { readFileSync } from 'node:fs';

/** A text replacement. `from` must occur exactly once in the file. */
export interface SourceEdit {
  readonly from: string;
  readonly to: string;
}

/** Returns a plugin's file name, such as `node-name.ts` for `NodeName`. */
export const pluginFile = (name: string): string =>
  `${name.replace(/(?<!^)([A-Z])/g, '-$1').toLowerCase()}.ts`;

/** Returns a plugin's source code, with `change` applied. */
export function pluginText(name: string, change?: SourceEdit): string {
  const file = pluginFile(name);
  const path = new URL(`../../src/scheduler/plugins/${file}`, import.meta.url);
  const text = readFileSync(path, 'utf8');
  if (!change) return text;
  const parts = text.split(change.from);
  if (parts.length !== 2)
    throw new Error(
      `${file} has ${parts.length - 1} times: ${change.from}\nchoose a line that stands there once`,
    );
  return parts.join(change.to);
}
