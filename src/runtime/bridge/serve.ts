#!/usr/bin/env node
/**
 * `one-pod [FILE] [--port N]` runs a program, by default cluster.ts, and serves its last Cluster in real time until it's
 * interrupted. Without `--port`, it takes the port of KUBERNETES_MASTER, which is where kubectl looks.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { lossyFileText } from '@one-pod/simulator/api/encoding/file-text.ts';
import { filesNextTo } from '@one-pod/simulator/internal/workstation/program-files.ts';
import { type Cluster, host } from '#engine';
import { cellErrorFrom } from '../errors/errors.ts';
import { simulateDateAndRandom } from '../host/program-date.ts';
import type { ExportedNames } from '../link/exported-names.ts';
import { originalPosition } from '../link/linked-module.ts';
import type { CellError } from '../protocol.ts';
import { inWebContainer, noWebSockets } from '../webcontainer/in-webcontainer.ts';
import { type LinkedProgram, linkProgram, sourceOf } from '../webcontainer/linked-program.ts';
import { DEFAULT_PORT, listen } from './http.ts';
import { REPORTS_STATUS, type ServerStatus, statusLine } from './server-status.ts';

/** The names that the engine exports. The build defines this constant. */
declare const ENGINE_NAMES: ExportedNames;

const folder = process.cwd();
const { values, positionals } = parseArgs({ allowPositionals: true, options: { port: { type: 'string' } } });
const entry = positionals[0] ?? 'cluster.ts';

if (!existsSync(entry))
  fail(`There's no ${entry} in this folder. Name the program that creates your cluster.`);
const cluster = await run();
if (!cluster)
  fail(`${entry} doesn't create a cluster. Add a line such as \`const cluster = new Cluster();\`.`);
const server = await listen(cluster, { port: port() }).catch((error: NodeJS.ErrnoException) => {
  if (error.code !== 'EADDRINUSE') fail(error.message);
  report({ type: 'port-taken' });
  fail(
    `Port ${port()} is already in use. Stop the program that uses it, or choose another port with --port.`,
  );
});
console.log(`${entry}: the API server listens on ${server.url}`);
report({ type: 'listening', url: server.url });
if (inWebContainer)
  process.on('uncaughtException', (error) => {
    // A WebContainer can throw this for a WebSocket's data. The cluster is fine, so keep serving it.
    if (error.message.includes('Failed to parse http message')) console.error(noWebSockets);
    else fail(error.stack ?? error.message);
  });
for (const signal of ['SIGINT', 'SIGTERM'] as const) {
  process.once(signal, () => void server.close().then(() => process.exit(0)));
}

function report(status: ServerStatus): void {
  if (process.env[REPORTS_STATUS]) console.log(statusLine(status));
}

function port(): number {
  const { KUBERNETES_MASTER: master } = process.env;
  return Number(values.port ?? (master ? new URL(master).port : DEFAULT_PORT));
}

async function run(): Promise<Cluster | undefined> {
  let last: Cluster | undefined;
  host.clusterCreated = (created) => {
    last = created;
  };
  host.files = filesNextTo(resolve(entry));
  simulateDateAndRandom(host);
  host.readerError = (name, error) => console.error(`${name} threw: ${describeError(error)}`);
  let linked: LinkedProgram | undefined;
  const describeError = (error: unknown): string =>
    formatError(
      originalPosition(
        cellErrorFrom(error, (url) => sourceOf(folder, url)),
        linked?.modules ?? [],
      ),
    );
  try {
    linked = linkProgram(folder, { files: readSources(), entry }, ENGINE_NAMES);
    await import(linked.entryUrl);
  } catch (error) {
    fail(describeError(error));
  }
  return last;
}

/** The reader's source files by path, without packages and built files. */
function readSources(within = ''): Record<string, string> {
  const files: Record<string, string> = {};
  for (const entry of readdirSync(within || '.', { withFileTypes: true })) {
    const path = within ? `${within}/${entry.name}` : entry.name;
    if (entry.isDirectory()) {
      if (!/^(?:node_modules|engine|\..*)$/.test(entry.name)) Object.assign(files, readSources(path));
    } else if (/\.[jt]s$/.test(entry.name)) files[path] = lossyFileText(readFileSync(path));
  }
  return files;
}

function formatError({ file, line, column, name, message, hint }: CellError): string {
  const place =
    file === undefined ? '' : `${[file, line, column].filter((part) => part !== undefined).join(':')}: `;
  return `${place}${name}: ${message}${hint ? `\n${hint}` : ''}`;
}

function fail(message: string): never {
  console.error(message);
  process.exit(1);
}
