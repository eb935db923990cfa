/** Runs kubectl's own command tests (test/cmd) from Kubernetes' source, in our cache or $KUBERNETES_SOURCE. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { cacheFolder } from '@one-pod/simulator/internal/tests/interop/programs/cache.ts';
import type { RunningApiServer } from '@one-pod/simulator/internal/tests/interop/real-api-server.ts';
import { pathOf } from '@one-pod/simulator/internal/tests/interop/real-programs.ts';

export const source = process.env['KUBERNETES_SOURCE'] ?? cacheFolder('source');

/** The API server flags of Kubernetes' own test run. Both the real server and ours accept them. */
export const serverFlags = [
  `--token-auth-file=${source}/hack/testdata/auth-tokens.csv`,
  '--disable-admission-plugins=ServiceAccount,DefaultStorageClass,DefaultTolerationSeconds,StorageObjectInUseProtection',
];

/** Kill a suite after this long without output. It's waiting for a controller, and none is running. */
const SILENCE_MS = 60_000;

export interface Suite {
  readonly name: string;
  /** Whether the suite points kubectl at a host on the internet. */
  readonly usesInternet: boolean;
}

/** Lists the suites that Kubernetes' own test run calls, or none if the source is missing. */
export function commandSuites(): Suite[] {
  const folder = join(source, 'test/cmd');
  if (!existsSync(folder)) return [];
  const text = readdirSync(folder)
    .filter((file) => file.endsWith('.sh'))
    .map((file) => readFileSync(join(folder, file), 'utf8'))
    .join('\n');
  const functions = text.split(/^(?:function )?(?=run_\w+ ?\(\))/m);
  return [...text.matchAll(/^ +record_command (run_\w+)$/gm)].map(([, name = '']) => {
    const body = functions.find((each) => new RegExp(`^${name}\\b`).test(each)) ?? '';
    return { name, usesInternet: /-f https:|--server=[\w-]+\.\w/.test(body) };
  });
}

export interface SuiteResult {
  readonly passed: boolean;
  /** The number of checks that succeeded. */
  readonly checks: number;
  readonly output: string;
}

/** Runs one suite against `server`, and then stops the server. */
export async function runSuite(name: string, server: RunningApiServer): Promise<SuiteResult> {
  const cwd = createWorkspace(server.folder);
  const env = {
    PATH: process.env['PATH'],
    TERM: 'xterm',
    HOME: cwd,
    TMPDIR: cwd,
    SECURE_API_PORT: new URL(server.url).port,
  };
  const script = join(import.meta.dirname, 'command-suite.sh');
  // Start a new process group, so that we can kill the programs that a suite leaves in the background.
  const child = spawn('bash', [script, name], {
    cwd,
    env,
    detached: true,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const silence = setTimeout(() => child.kill('SIGKILL'), SILENCE_MS);
  let output = '';
  for (const stream of [child.stdout, child.stderr])
    stream.on('data', (text) => {
      output += text;
      silence.refresh();
    });
  const [code] = await once(child, 'exit');
  killGroup(child.pid as number);
  await server.stop();
  clearTimeout(silence);
  return { passed: code === 0, checks: output.split('Successful').length - 1, output };
}

/** Creates a working folder with links to Kubernetes' source. Suites write to it, so they can't share one. */
function createWorkspace(parent: string): string {
  const folder = join(parent, 'kubernetes');
  mkdirSync(join(folder, '_output/bin'), { recursive: true });
  for (const entry of readdirSync(source)) symlinkSync(join(source, entry), join(folder, entry));
  symlinkSync(pathOf('kubectl') as string, join(folder, '_output/bin/kubectl'));
  symlinkSync(join(parent, 'ca.crt'), join(folder, 'apiserver.crt'));
  return folder;
}

function killGroup(pid: number): void {
  try {
    process.kill(-pid, 'SIGKILL');
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
  }
}
