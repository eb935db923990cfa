/** A standalone container for tests, which runs a command line and returns its output. */
import { directory, file, place } from '../../src/linux/files.ts';
import { MountNamespace } from '../../src/linux/mounts.ts';
import { ConnectionError, type Listener } from '../../src/linux/network.ts';
import { LinuxProcess, PidNamespace, ProcessGroup } from '../../src/linux/process.ts';
import { StringOutput, TextInput } from '../../src/linux/streams.ts';
import { Simulation } from '../../src/sim/simulation.ts';
import type { Micros } from '../../src/sim/time.ts';
import { execute } from '../../src/userland/execute.ts';

const programs =
  'sh busybox cat cut date echo env false grep head ls mkdir printf ps rm sed seq sleep sort tail tee touch tr true uniq wc wget xargs yes timeout id base64 awk find cp mv kill which basename';

export interface FinishedProcess {
  readonly stdout: string;
  readonly stderr: string;
  readonly exitCode: number;
  readonly at: Micros;
}

export class TestContainer {
  readonly sim = new Simulation();
  readonly group: ProcessGroup;

  constructor() {
    const root = directory([
      ['bin', directory(programs.split(' ').map((name) => [name, file('', 0o755)]))],
      ['tmp', directory([], 0o1777)],
      ['etc', directory([['hostname', file('web\n')]])],
    ]);
    const ports = new Map<number, Listener>();
    this.group = new ProcessGroup({
      sim: this.sim,
      files: new MountNamespace(this.sim, root, false),
      network: {
        address: '10.244.1.2',
        ports,
        resolve: async (name) => (/^[\d.]+$/.test(name) ? { name, addresses: [name] } : undefined),
        connect: async (_, port) => {
          const listener = ports.get(port);
          if (!listener) throw new ConnectionError('refused');
          return listener;
        },
        isReachable: async () => true,
      },
      uts: { hostname: 'web' },
      image: { repository: 'library/busybox', tag: 'latest' },
      pids: new PidNamespace(),
      execute,
    });
  }

  install(program: string): void {
    place(this.group.files.root, `/bin/${program}`, file('', 0o755));
  }

  /** Runs a command. `signals` lists the signals to send to it, each with a delay in seconds. */
  run(
    argv: readonly string[],
    {
      stdin = '',
      signals = [],
    }: { stdin?: string; signals?: readonly (readonly [seconds: number, signal: number])[] } = {},
  ): Promise<FinishedProcess> {
    const [output, errors] = [new StringOutput(), new StringOutput()];
    return this.sim.call('test', async () => {
      const process = new LinuxProcess(this.group, {
        argv,
        environment: new Map([
          ['PATH', '/bin'],
          ['HOME', '/root'],
        ]),
        cwd: '/',
        user: { uid: 0, gid: 0, groups: [], capabilities: ['CAP_DAC_OVERRIDE', 'CAP_FOWNER', 'CAP_NET_RAW'] },
        input: new TextInput(stdin),
        output,
        errors,
      });
      for (const [seconds, signal] of signals)
        this.sim.after((seconds * 1_000_000) as Micros, () => process.signal(signal));
      const exitCode = await process.run();
      return { stdout: output.text, stderr: errors.text, exitCode, at: this.sim.now };
    });
  }

  sh(script: string, options?: Parameters<TestContainer['run']>[1]): Promise<FinishedProcess> {
    return this.run(['sh', '-c', script], options);
  }
}
