/** Saves a card's files as a zipped npm project, which installs the engine from this site and runs in Node.js. */

import { strToU8, zipSync } from 'fflate';
import { type Files, isYaml } from '../../../runtime/card-text.ts';
import { isEngineImport } from '../../../runtime/link/engine-import.ts';
import { outsideImports } from '../../../runtime/needs-node.ts';
import { MIN_NODE_VERSION } from '../../../runtime/node-version.ts';
import type { Program } from '../../../runtime/protocol.ts';
import { withImportPaths } from '../../../runtime/scan-code.ts';
import { packagesOf } from '../../../runtime/webcontainer/install-packages.ts';
import { downloadAs } from '../../base/dom/download.ts';

/** The package is next to the folder of the site's scripts. */
const { href, protocol } = new URL(/* @vite-ignore */ '../one-pod.tgz', import.meta.url);
/** The package's address for npm, which doesn't decode the %20s in a `file:` URL. */
export const PACKAGE_URL: string = protocol === 'file:' ? decodeURI(href) : href;

const README = `# Run your program

You need Node.js ${MIN_NODE_VERSION} or later. In this folder, run:

\`\`\`sh
npm install --allow-remote=all
npm start
\`\`\`

The first command installs the package \`one-pod\` from ${PACKAGE_URL}, so that copy of the book has to be reachable. If it has moved, change the address in \`package.json\`. npm 12 needs the flag to install from an address.

Don't run \`npm install one-pod\`. The package isn't in npm's registry, so you could get someone else's.`;

function formatPackageJson({ files, entry }: Program): string {
  const imported = packagesOf(outsideImports(files)).map((name) => [name, '*']);
  const manifest = {
    private: true,
    type: 'module',
    scripts: { start: `node ${entry}` },
    imports: { '#engine': 'one-pod' },
    dependencies: { ...Object.fromEntries(imported), 'one-pod': PACKAGE_URL },
  };
  return JSON.stringify(manifest, null, 2);
}

export const zipFiles = (files: Files, folder: string): Uint8Array<ArrayBuffer> =>
  zipSync(
    Object.fromEntries(Object.entries(files).map(([name, text]) => [folder + name, strToU8(`${text}\n`)])),
  );

export const zipProject = (program: Program, folder = ''): Uint8Array<ArrayBuffer> =>
  zipFiles({ ...program.files, 'README.md': README, 'package.json': formatPackageJson(program) }, folder);

const rewriteImportsForNode = (code: string): string =>
  withImportPaths(code, (path) =>
    isEngineImport(path) ? 'one-pod' : path.replace(/^(\.\/[\w.-]+)\.ts$/, '$1.mts'),
  );

export function zipProgram({ files, entry }: Program): Uint8Array<ArrayBuffer> {
  // Use .mts, so that the files also work in a CommonJS package, such as one that `npm init` creates.
  const rename = (name: string): string => name.replace(/\.ts$/, '.mts');
  const renamed = Object.entries(files).map(([name, text]) => [
    rename(name),
    isYaml(name) ? text : rewriteImportsForNode(text),
  ]);
  return zipProject({ files: Object.fromEntries(renamed), entry: rename(entry) });
}

export const downloadProgram = (program: Program): void =>
  downloadAs(
    new Blob([zipProgram(program)], { type: 'application/zip' }),
    program.entry.replace(/\.ts$/, '.zip'),
  );
