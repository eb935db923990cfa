/** The small control plane as a folder that plain Node.js can run. */
import { strToU8, zipSync } from 'fflate';
import type { Files } from '../../../runtime/card-text.ts';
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
  engines: { node: '^22.18 || >=23.6' },
  scripts: { start: 'node serve.ts', test: 'node --test', check: 'tsc' },
  devDependencies: { '@types/node': '^24', typescript: '^6' },
};

/** It only accepts the TypeScript that Node.js can run. */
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
    '../../../../content/cells/small/*.ts',
    '../../../../content/cells/small/controller/web.yaml',
    '../../../../content/cells/small/project/*',
  ],
  { query: '?raw', import: 'default', eager: true },
);

/** The download has them all in one folder. */
const bookFiles: Files = Object.fromEntries(
  Object.entries(sources).map(([path, text]) => [
    path.replace(/.*\//, ''),
    withoutImportFolder(text.replaceAll('\r\n', '\n'), '../').trimEnd(),
  ]),
);

/** @param tabs the files that take the place of the book's, by their names */
export function zipOf(tabs: Files): Uint8Array<ArrayBuffer> {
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
