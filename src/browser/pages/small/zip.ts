/** Packs the reader's compact control plane into a zip file, as a project that plain Node.js can run. */
import { strToU8, zipSync } from 'fflate';
import { shortenCompactImports } from '../../../explain/course-folder.ts';
import type { Files } from '../../../runtime/card-text.ts';
import { MIN_NODE_VERSION } from '../../../runtime/node-version.ts';
import { withoutImportFolder } from '../../../runtime/scan-code.ts';

const KUBECONFIG = `# Points kubectl at serve.ts.
apiVersion: v1
kind: Config
clusters:
- name: small
  cluster:
    server: http://127.0.0.1:8080
contexts:
- name: small
  context:
    cluster: small
current-context: small`;

const PACKAGE = {
  private: true,
  type: 'module',
  engines: { node: `>=${MIN_NODE_VERSION}` },
  scripts: { start: 'node serve.ts', test: 'node --test', check: 'tsc' },
  devDependencies: { '@types/node': `^${MIN_NODE_VERSION}`, typescript: '^7' },
};

/** The project's tsconfig.json. It only allows the TypeScript syntax that Node.js can run. */
const TSCONFIG = {
  compilerOptions: {
    target: 'es2023',
    module: 'nodenext',
    types: ['node'],
    strict: true,
    noEmit: true,
    allowImportingTsExtensions: true,
    erasableSyntaxOnly: true,
    verbatimModuleSyntax: true,
    skipLibCheck: true,
  },
};

const sources = import.meta.glob<string>(
  [
    '../../../compact/*.ts',
    '../../../../content/cells/small/controller/web.yaml',
    '../../../../content/cells/small/project/*',
  ],
  { query: '?raw', import: 'default', eager: true },
);

/** The book's source files, flattened into one folder, with their imports adjusted to match. */
const bookFiles: Files = Object.fromEntries(
  Object.entries(sources).map(([path, text]) => [
    path.replace(/.*\//, ''),
    withoutImportFolder(shortenCompactImports(text.replaceAll('\r\n', '\n')), '../').trimEnd(),
  ]),
);

/** Creates the zip file. Each file in `tabs` replaces the book's file of the same name. */
export function createClusterZip(tabs: Files): Uint8Array<ArrayBuffer> {
  const files = Object.entries({
    ...bookFiles,
    ...tabs,
    'kubeconfig.yaml': KUBECONFIG,
    'package.json': JSON.stringify(PACKAGE, null, 2),
    'tsconfig.json': JSON.stringify(TSCONFIG, null, 2),
  });
  return zipSync(
    Object.fromEntries(files.map(([name, text]) => [`control-plane/${name}`, strToU8(`${text}\n`)])),
  );
}
