/** Finds and reads the recordings at a path, and writes updated ones. */
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { parseAllDocuments } from 'yaml';
import { isObject, parseExactly, rewriteJson } from './json-text.ts';
import type { Recorder, Replay } from './recorder.ts';

export interface Recording {
  readonly path: string;
  /** The file's path relative to the input folder. `--write` uses the same path in the output folder. */
  readonly name: string;
  readonly text: string;
  readonly content: object;
  readonly recorder: Recorder | undefined;
}

export function loadRecordings(path: string, recorders: readonly Recorder[]): Recording[] {
  if (!existsSync(path)) throw new Error(`There's no file or folder ${path}.`);
  if (statSync(path).isFile()) return [read(path, basename(path), recorders)];
  return readdirSync(path, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(json|yaml)$/.test(name))
    .sort()
    .map((name) => read(join(path, name), name, recorders));
}

function read(path: string, name: string, recorders: readonly Recorder[]): Recording {
  try {
    // The decoder drops a byte order mark.
    const text = new TextDecoder('utf-8', { fatal: true }).decode(readFileSync(path));
    if (text.trim() === '') throw new Error("It's empty.");
    const isJson = path.endsWith('.json');
    const parsed: unknown = isJson ? parseExactly(text) : parseAllDocuments(text)[0]?.toJS();
    const content = isObject(parsed) ? parsed : {};
    const recorder = recorders.find((each) => each.reads(content));
    if (recorder && !isJson && !('kind' in content)) throw new Error('Cases must be in a .json file.');
    return { path, name, text, content, recorder };
  } catch (error) {
    throw new Error(`Couldn't read ${path}: ${(error as Error).message}`);
  }
}

export function writeRecording({ name, text }: Recording, renewed: Replay['renewed'], folder: string): void {
  const path = join(folder, name);
  mkdirSync(dirname(path), { recursive: true });
  // Write atomically, because this may overwrite the original, and Ctrl+C must not leave half a file.
  writeFileSync(`${path}.partial`, typeof renewed === 'string' ? renewed : rewriteJson(text, renewed));
  renameSync(`${path}.partial`, path);
}
