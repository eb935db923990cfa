/** Runs commands on the cluster that a settings file such as kind.yaml describes. */
import { spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { parse } from 'yaml';
import { runToEnd } from '../real-programs.ts';

export interface Settings {
  readonly kubectl: readonly string[];
  readonly node: readonly string[];
  readonly kubeProxyLog: string;
  readonly containerdLog: string;
  readonly stopKubelet: string;
  readonly startKubelet: string;
}

const SETTINGS = ['kubectl', 'node', 'kubeProxyLog', 'containerdLog', 'stopKubelet', 'startKubelet'] as const;

export type Stop = () => Promise<void>;

export class Machine {
  readonly settings: Settings;

  constructor(file: string) {
    this.settings = parse(readFileSync(file, 'utf8')) ?? {};
    const missing = SETTINGS.filter((name) => !this.settings[name]?.length);
    if (missing.length > 0) throw new Error(`${file} needs ${missing.join(', ')}. See kind.yaml.`);
  }

  kubectl(line: string, stdin?: string): Promise<string> {
    return run(['bash', '-c', `"$@" ${line}`, 'bash', ...this.settings.kubectl], stdin);
  }

  onNode(script: string): Promise<string> {
    return run([...this.settings.node, 'bash', '-c', script]);
  }

  followKubectl(line: string, onLine: (line: string) => void): Stop {
    return follow(['bash', '-c', untilInputEnds(`"$@" ${line}`), 'bash', ...this.settings.kubectl], onLine);
  }

  followOnNode(script: string, onLine: (line: string) => void): Stop {
    return follow([...this.settings.node, 'bash', '-c', untilInputEnds(script)], onLine);
  }
}

async function run([file = '', ...args]: readonly string[], input = ''): Promise<string> {
  const { stdout, stderr, exitCode } = await runToEnd(file, args, { input });
  if (exitCode !== 0) throw new Error(`${[file, ...args].join(' ')} ended with ${exitCode}:\n${stderr}`);
  return stdout || stderr;
}

/** Wraps a script so that it's killed when stdin closes, because signals don't pass through `docker exec`. */
const untilInputEnds = (script: string): string =>
  `set -m; (${script}) </dev/null & read -r; kill -- -$! 2>/dev/null`;

function follow([file = '', ...args]: readonly string[], onLine: (line: string) => void): Stop {
  const child = spawn(file, args, { stdio: ['pipe', 'pipe', 'inherit'] });
  const closed = new Promise<void>((resolve) => child.once('close', () => resolve()));
  createInterface(child.stdout).on('line', onLine);
  return () => {
    child.stdin.end();
    return closed;
  };
}
