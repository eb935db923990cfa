/**
 * Compares our kubectl with recordings of the real one. Given the same command line and server responses, it
 * must produce the same requests, stdout, stderr and exit code. The responses are replayed, so no other part
 * of the engine runs.
 *
 * Every request is compared, including its headers and body. kubectl/normalize.ts lists what's ignored.
 */

import { dirname } from 'node:path';
import type { Kubeconfig } from '../../../src/kubectl/clientcmd/kubeconfig.ts';
import { shellQuoted } from '../../../src/kubectl/command-line/shell-words.ts';
import { kubectl } from '../../../src/kubectl/kubectl.ts';
import type { KubectlEnvironment } from '../../../src/kubectl/session.ts';
import { Simulation } from '../../../src/sim/simulation.ts';
import { EPOCH_SECONDS, parseRfc3339, seconds } from '../../../src/sim/time.ts';
import { Trace } from '../../../src/trace/trace.ts';
import { runInShell } from '../../../src/workstation/shell.ts';
import type { Adapter, Comparison } from '../adapter.ts';
import { filesOf, machineOf } from './kubectl/machine.ts';
import { normalizeFile, normalizeStderr, normalizeStdout, sortIfUnordered } from './kubectl/normalize.ts';
import { normalizeRequest, RecordedServer } from './kubectl/recorded-server.ts';
import type { KubectlCase } from './kubectl/recording.ts';

interface KubectlFile {
  readonly group: string;
  readonly cases: readonly KubectlCase[];
}

export const kubectlAdapter: Adapter = {
  set: 'kubectl',
  reads: (content): content is KubectlFile =>
    typeof content === 'object' &&
    content !== null &&
    'group' in content &&
    'kubectl' in content &&
    'cases' in content,
  *cases(content, file) {
    const { group, cases } = content as KubectlFile;
    for (const recorded of cases) {
      yield { topic: group, name: recorded.name, compare: () => compareCase(recorded, dirname(file)) };
    }
  },
};

/** Runs one recorded command line against its recorded answers. */
async function compareCase(recorded: KubectlCase, folder: string): Promise<Comparison> {
  const sim = new Simulation();
  const server = new RecordedServer(sim, recorded, folder);
  const line = recorded.argv.map(shellQuoted).join(' ');
  const before = filesOf(recorded);
  const environment: KubectlEnvironment = {
    sim,
    trace: new Trace(sim),
    shell: (script) => runInShell(script, environment),
    connect: async () => server,
    kubeconfig: fallbackKubeconfig,
    machine: await machineOf(recorded, folder),
    files: before,
    env: recorded.env ?? {},
    stdin: recorded.stdin ?? '',
    // Interrupt at the recorded time. The 15-minute fallback turns a hanging command into a mismatch.
    interruptAfter: /\d\S*/.exec(recorded.signal ?? '')?.[0] ?? '15m',
  };
  const since = (parseRfc3339(recorded.now) ?? EPOCH_SECONDS) - EPOCH_SECONDS;
  const { stdout, stderr, exitCode, files } = await sim.call('kubectl', async () => {
    await sim.sleep(seconds(since));
    return kubectl(line, environment);
  });
  const changed = (after: Readonly<Record<string, string>> = {}) =>
    Object.fromEntries(
      Object.entries(after)
        .filter(([name, text]) => text !== before[name])
        .map(([name, text]) => [name, normalizeFile(text)]),
    );
  return {
    expected: {
      stdout: normalizeStdout(recorded.stdout, recorded),
      stderr: normalizeStderr(recorded.stderr, recorded),
      exitCode: recorded.exitCode,
      requests: sortIfUnordered(recorded.requests.map(normalizeRequest), 'requests', recorded),
      files: recorded.filesAfter && changed(recorded.filesAfter),
    },
    actual: {
      stdout: normalizeStdout(stdout, recorded),
      stderr: normalizeStderr(stderr, recorded),
      exitCode,
      requests: sortIfUnordered(server.requests, 'requests', recorded),
      files: recorded.filesAfter && changed(files),
    },
    confirms: recorded.requests.some(({ method }) => method === 'POST')
      ? ['command.finished', 'object.built']
      : ['command.finished'],
  };
}

/** The settings that kubectl uses if it has no kubeconfig. */
const fallbackKubeconfig: Kubeconfig = {
  path: '',
  context: '',
  cluster: '',
  server: 'http://localhost:8080',
  user: '',
  namespace: 'default',
};
