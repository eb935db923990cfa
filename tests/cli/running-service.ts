/** Helpers that run `one-pod` as a child process, in a temporary folder outside the project. */
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { Agent, request } from 'node:http';
import { Agent as SecureAgent } from 'node:https';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { type ProcessResult, runToEnd } from '@one-pod/simulator/internal/tests/interop/real-programs.ts';
import { parseAllDocuments } from 'yaml';
import { ONE_POD } from '../interop/our-api-server.ts';

// biome-ignore lint/suspicious/noExplicitAny: any JSON
export type Json = any;
export type Files = Readonly<Record<string, string | Uint8Array>>;

export const ROOT = resolve(import.meta.dirname, '../..');
export const readCellFile = (path: string): string => readFileSync(join(ROOT, 'content/cells', path), 'utf8');
export const objectsIn = (yaml: string): Json[] => parseAllDocuments(yaml).map((document) => document.toJS());

export function createTempFolder(files: Files): string {
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-cli-'));
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), content);
  }
  return folder;
}

export const removeFolder = (folder: string): void => rmSync(folder, { recursive: true, force: true });

/** Points KUBECONFIG into the test's folder, so that a test never reaches the developer's own cluster. */
const env = { ...process.env, KUBECONFIG: 'kubeconfig' };

/** Runs `one-pod LINE` to completion, in a temporary folder with `files`. */
export function runOnePod(line: string, files: Files = {}): Promise<ProcessResult> {
  const cwd = createTempFolder(files);
  return runToEnd(process.execPath, [ONE_POD, ...line.split(' ')], { cwd, env }).finally(() =>
    removeFolder(cwd),
  );
}

/**
 * Waits until a webhook or extender listens. Returns its URL, and a live list of its last 5,000 log lines.
 */
export function waitUntilListening(
  child: ChildProcessWithoutNullStreams,
): Promise<{ url: string; log: Json[] }> {
  const log: Json[] = [];
  return new Promise((resolve, reject) => {
    child.once('close', () => reject(new Error(`The server ended: ${JSON.stringify(log)}`)));
    createInterface(child.stderr).on('line', (line) => {
      const entry = line.startsWith('{') ? JSON.parse(line) : line;
      if (log.push(entry) > 5_000) log.shift();
      if (entry.msg === 'listening') resolve({ url: entry.url, log });
    });
  });
}

export type RunningService = Awaited<ReturnType<typeof startService>>;

/** Starts `webhook` or `extender` on a free port. */
export async function startService(line: string, files: Files) {
  const folder = createTempFolder(files);
  const child = spawn(process.execPath, [ONE_POD, ...line.split(' '), '--port=0'], { cwd: folder, env });
  const ended = once(child, 'close').finally(() => removeFolder(folder));
  const [{ url, log }, [printed]] = await Promise.all([
    waitUntilListening(child),
    once(child.stdout, 'data'),
  ]);
  const caFile = join(folder, '.one-pod/ca.crt');
  const agent = existsSync(caFile)
    ? new SecureAgent({ keepAlive: true, ca: readFileSync(caFile) })
    : new Agent({ keepAlive: true });
  const send = async (path: string, body?: string | Uint8Array, type = 'application/json') => {
    const options = { agent, method: body === undefined ? 'GET' : 'POST', headers: { 'content-type': type } };
    const [response] = await once(request(url + path, options).end(body), 'response');
    return { status: response.statusCode as number, body: await text(response) };
  };
  return {
    url,
    folder,
    log,
    printed: String(printed),
    send,
    post: async (path: string, body: unknown): Promise<Json> =>
      JSON.parse((await send(path, JSON.stringify(body))).body),
    /** Resolves with the exit code. */
    async stop(): Promise<number | null> {
      agent.destroy();
      child.kill();
      return (await ended)[0];
    },
  };
}
