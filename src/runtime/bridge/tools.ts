/** Runs one of the engine's programs, such as grep, on this process's streams and on real files. */
import { existsSync, statSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { absolutePath, makeDirectories } from '@one-pod/simulator/internal/linux/files.ts';
import { MountNamespace } from '@one-pod/simulator/internal/linux/mounts.ts';
import { LinuxProcess, PidNamespace, ProcessGroup } from '@one-pod/simulator/internal/linux/process.ts';
import type { Input } from '@one-pod/simulator/internal/linux/streams.ts';
import { execute } from '@one-pod/simulator/internal/userland/execute.ts';
import {
  createWorkstationRoot,
  HOME,
  readUserFiles,
  WORK,
} from '@one-pod/simulator/internal/workstation/home.ts';
import { workstationNetwork } from '@one-pod/simulator/internal/workstation/network.ts';
import { Simulation } from '@one-pod/simulator/sim/simulation.ts';
import { micros } from '@one-pod/simulator/sim/time.ts';
import { readLocalFiles } from './local-files.ts';
import { toolNames } from './tool-names.ts';
import { wallClock } from './wall-clock.ts';

/** Runs a tool, and resolves to its exit code. The tool only sees the files that its arguments name. */
export async function runTool(name: string, args: readonly string[]): Promise<number> {
  const sim = new Simulation({ seed: 1, clock: wallClock(micros(0), 0) });
  const isRecursive = name === 'grep' && args.some((word) => /^-[a-zA-Z]*[rR]/.test(word));
  // Skip grep's first operand. It's the pattern, but `.` or `/` would be mistaken for a folder.
  const operands = args.filter((word) => !word.startsWith('-')).slice(name === 'grep' ? 1 : 0);
  const named = operands.filter((word) => existsSync(word) && (isRecursive || statSync(word).isFile()));
  if (isRecursive && operands.length === 0) named.push('.');
  const root = createWorkstationRoot(
    toolNames,
    readLocalFiles(
      named.map((word) => resolve(word)),
      isRecursive,
    ),
  );
  makeDirectories(root, process.cwd());
  const before = readUserFiles(root);
  const errors = { write: (text: string): void => void process.stderr.write(text) };
  const group = new ProcessGroup({
    sim,
    files: new MountNamespace(sim, root, false),
    network: workstationNetwork(sim, errors.write),
    image: { repository: 'library/busybox', tag: 'latest' },
    uts: { hostname: 'lab' },
    execute,
    pids: new PidNamespace<LinuxProcess>(),
  });
  const tool = new LinuxProcess(group, {
    argv: [name, ...args],
    environment: new Map([['PATH', '/bin']]),
    cwd: process.cwd(),
    user: { uid: 0, gid: 0, groups: [], capabilities: ['CAP_DAC_OVERRIDE', 'CAP_FOWNER'] },
    input: standardInput(sim),
    output: { write: (text) => void process.stdout.write(text) },
    errors,
  });
  // Exit as on SIGPIPE when the next program in the pipeline, such as `head`, stops reading.
  process.stdout.on('error', () => process.exit(141));
  const exitCode = await sim.call(name, () => tool.run(() => execute(tool)));
  for (const [file, text] of Object.entries(readUserFiles(root)))
    if (before[file] !== text) writeFileSync(absolutePath(file.replace(/^~/, HOME), WORK), text);
  return exitCode;
}

/** Passes text on as it comes, so that `kubectl get pods --watch | grep nginx` prints each line at once. */
function standardInput(sim: Simulation): Input {
  let chunks: AsyncIterator<string, undefined> | undefined;
  const next = async (): Promise<string | undefined> => {
    chunks ??= process.stdin.setEncoding('utf8')[Symbol.asyncIterator]();
    return (await chunks.next()).value;
  };
  return { read: () => sim.load(() => next()) };
}
