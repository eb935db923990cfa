/**
 * Records scenarios.yaml, in the format of tests/golden/recordings/streams. Use a cluster that you can spare: this stops
 * its kubelet and containerd, and deletes the Pods in its default namespace.
 */
import { spawn } from 'node:child_process';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout } from 'node:timers/promises';
import { parse } from 'yaml';
import {
  type Action,
  type Operator,
  type Output,
  perform,
  type Recording,
  type StoppableComponent,
} from '../../golden/adapters/streams/perform.ts';

interface Settings
  extends Readonly<Record<StoppableComponent, { readonly stop: string; readonly start: string }>> {
  /** The command prefix that runs a command on the node as root. kubectl runs there too. */
  readonly node: readonly [string, ...string[]];
}

const [file, folder, ...only] = process.argv.slice(2);
if (!file || !folder) {
  console.error('Usage: npm run record:streams -- SETTINGS.yaml FOLDER [SCENARIO...]');
  process.exit(2);
}
const settings: Settings = parse(readFileSync(file, 'utf8'));
const scenarios: Record<string, Action[]> = parse(
  readFileSync(join(import.meta.dirname, 'scenarios.yaml'), 'utf8'),
);

async function onNode(line: string, stdin = ''): Promise<Output> {
  const [program, ...args] = settings.node;
  const child = spawn(program, [...args, 'bash', '-c', line]);
  child.stdin.on('error', () => {}).end(stdin);
  const exit = new Promise<number>((resolve) => child.on('close', (code) => resolve(code ?? -1)));
  const [stdout, stderr, exitCode] = await Promise.all([text(child.stdout), text(child.stderr), exit]);
  return { stdout, stderr, exitCode };
}

const operator: Operator = {
  seconds: () => performance.now() / 1_000,
  sleep: (seconds) => setTimeout(seconds * 1_000),
  kubectl: (line, { stdin, background = 300 }) =>
    onNode(`timeout --foreground --preserve-status -s INT ${background} kubectl ${line}`, stdin),
  onNode,
  async set(part, isUp) {
    const { exitCode, stderr } = await onNode(settings[part][isUp ? 'start' : 'stop']);
    if (exitCode !== 0) throw new Error(`Couldn't ${isUp ? 'start' : 'stop'} the ${part}: ${stderr}`);
  },
};

const { items: nodes } = JSON.parse((await onNode('kubectl get nodes -o json')).stdout);
if (nodes.length !== 1) throw new Error(`The cluster must have one node, and it has ${nodes.length}.`);
const versions = {
  kubernetes: nodes[0].status.nodeInfo.kubeletVersion,
  runtime: nodes[0].status.nodeInfo.containerRuntimeVersion,
  kubectl: JSON.parse((await onNode('kubectl version -o json')).stdout).clientVersion.gitVersion,
};

mkdirSync(folder, { recursive: true });
for (const [name, actions] of Object.entries(scenarios)) {
  if (only.length > 0 && !only.includes(name)) continue;
  const recording: Recording = {
    format: 'streams',
    versions,
    name,
    actions,
    timeline: await perform(actions, operator),
  };
  writeFileSync(join(folder, `${name}.json`), `${JSON.stringify(recording, undefined, 1)}\n`);
  await onNode('kubectl delete pods --all --now --timeout 90s; rm -rf /var/log/pods/default_*');
  console.log(`Recorded ${name}.`);
}
