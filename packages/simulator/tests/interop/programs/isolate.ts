/**
 * Runs a recorder in Linux namespaces of its own. Its network only has loopback, so fixed ports are free, and a case
 * that registers a webhook can't reach another machine. When the recorder ends, Linux ends every program that it started.
 */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { constants, networkInterfaces, tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathOf } from '../real-programs.ts';

const NAMESPACES = ['--map-root-user', '--net', '--pid', '--kill-child'];

/**
 * Calls `prepare` while there's still a network, and then reruns the current script in a child process in new
 * namespaces. Only returns in the child. The parent exits with the child's exit code.
 */
export async function isolate(prepare: () => Promise<unknown>): Promise<void> {
  if (process.env['ONE_POD_ISOLATED'] && Object.keys(networkInterfaces()).length === 0) {
    execFileSync('ip', ['link', 'set', 'lo', 'up']);
    // Exit if the parent process is killed, which closes stdin.
    process.stdin.on('end', () => process.exit(1)).resume();
    return;
  }
  try {
    requireNamespaces();
    await prepare();
  } catch (error) {
    console.error((error as Error).message);
    process.exit(2);
  }
  process.exit(await runAgain());
}

function requireNamespaces(): void {
  if (process.platform !== 'linux' || !pathOf('unshare') || !pathOf('ip'))
    throw new Error(
      'Recording needs Linux, with Go, unshare (from util-linux) and ip (from iproute2) on the PATH.',
    );
  const { status, stderr } = spawnSync('unshare', [...NAMESPACES, 'ip', 'link', 'set', 'lo', 'up']);
  if (status !== 0)
    throw new Error(`${stderr}Recording needs permission to create user namespaces. See docs/recordings.md.`);
}

async function runAgain(): Promise<number> {
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-record-'));
  const child = spawn('unshare', [...NAMESPACES, ...process.argv], {
    env: { ...process.env, ONE_POD_ISOLATED: '1', TMPDIR: folder, KUBECONFIG: '/dev/null' },
    stdio: ['pipe', 'inherit', 'inherit'],
    // Ctrl+C must not reach the servers first, or their last errors could be recorded.
    detached: true,
  });
  let interrupted: number | undefined;
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.on(signal, () => {
      interrupted = 128 + constants.signals[signal];
      child.kill('SIGKILL');
    });
  const [code] = await once(child, 'exit');
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  return interrupted ?? code ?? 1;
}
