/** Checks whether `dist` is up to date, so that a build can be skipped. */
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { guideFile, guides } from '../src/generator/content/guides.ts';
import { packedPages } from '../src/generator/pack/packed-docs.ts';

/** Folders that a build doesn't read. Every other folder is an input, including any new one. */
const unread =
  /^(?:\.astro|\.cache|\.ci|\.git|dist|lib|test-results|tests|packages\/\w+\/tests\/(?!golden$)[^/]*)$|(?:^|\/)node_modules$/;
/** The docs that are on the site or in the workshop pack. */
const builtDocs = new Set([...guides.map(({ name }) => guideFile(name)), ...packedPages]);
/** The files in the project's root that a build reads. Others, such as logs, are ignored. */
const configuration = /^(?:astro\.config|package|tsconfig|\.env|LICENSE$)/;
/** The environment variables that affect a build. */
const settings = /^(?:ONE_POD|PUBLIC)_/;
const RECORD_FILE = '.cache/built.json';

interface BuildRecord {
  readonly inputs: string;
  /** The files of `dist` by their paths, with size and time. */
  readonly files: Readonly<Record<string, string>>;
}

/** Hashes a build's inputs: the files that it reads, its environment variables and the Node.js version. */
export function hashOfInputs(root: string, environment: NodeJS.ProcessEnv = process.env): string {
  const hash = createHash('sha256').update(process.version);
  for (const name of Object.keys(environment).sort())
    if (settings.test(name)) hash.update(`\0${name}=${environment[name]}`);
  const read = (folder: string): void => {
    for (const entry of entriesOf(join(root, folder))) {
      const path = folder ? `${folder}/${entry.name}` : entry.name;
      if (unread.test(path) || (!folder && entry.isFile() && !configuration.test(path))) continue;
      if (/(?:^|\/)docs$/.test(folder) && !builtDocs.has(path)) continue;
      if (entry.isDirectory()) read(path);
      else if (entry.isFile()) hash.update(`\0${path}\0`).update(readFileSync(join(root, path)));
    }
  };
  read('');
  return hash.digest('hex');
}

/** Records a finished build. `inputs` is the result of `hashOfInputs` from before the build began. */
export function rememberBuild(root: string, inputs: string): void {
  mkdirSync(join(root, '.cache'), { recursive: true });
  const built: BuildRecord = { inputs, files: filesOf(join(root, 'dist')) };
  writeFileSync(join(root, RECORD_FILE), JSON.stringify(built));
}

/** Whether the last build had these inputs, and nobody has changed what it made. */
export function isUpToDate(root: string, inputs: string): boolean {
  try {
    const built = JSON.parse(readFileSync(join(root, RECORD_FILE), 'utf8')) as BuildRecord;
    const files = filesOf(join(root, 'dist'));
    return (
      built.inputs === inputs && Object.entries(built.files).every(([name, state]) => files[name] === state)
    );
  } catch {
    return false; // There's no build yet.
  }
}

function filesOf(folder: string): Record<string, string> {
  const entries = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((entry) =>
    entry.isFile(),
  );
  return Object.fromEntries(
    entries.map((entry) => {
      const path = join(entry.parentPath, entry.name);
      const { size, mtimeMs } = statSync(path);
      return [path.slice(folder.length + 1), `${size} ${mtimeMs}`];
    }),
  );
}

const entriesOf = (folder: string) =>
  readdirSync(folder, { withFileTypes: true }).sort((a, b) => (a.name < b.name ? -1 : 1));
