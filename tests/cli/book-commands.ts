/** Follows "Use it on your cluster" on a workbench: installs the package, and types the page's commands. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { type ProcessResult, runToEnd } from '@one-pod/simulator/internal/tests/interop/real-programs.ts';
import { expect, onTestFinished } from 'vitest';
import { workbenches } from '../../src/explain/workbenches.ts';
import { signalGroup } from '../process-group.ts';
import { createTempFolder, ROOT, readCellFile, waitUntilListening } from './running-service.ts';

/** Environment overrides, so that npm treats the reader's folder as separate from this project. */
const outsideTheProject = { npm_config_local_prefix: undefined, npm_config_audit: 'false' };

/** Linux has many loopback addresses, so the default ports are free even if something uses them on 127.0.0.1. */
const MY_IP = process.platform === 'linux' ? `127.0.0.${2 + (process.pid % 250)}` : '127.0.0.1';

/** Returns a new folder in which the package is installed. `book` is ONE_POD_BOOK: see scripts/prepare.ts. */
export async function installPackage(
  command = 'npm pack "$BOOK" && npm install ./one-pod-*.tgz',
  book = 'none',
): Promise<string> {
  const cwd = createTempFolder({ 'package.json': '{}' });
  const { exitCode, stderr } = await runToEnd('sh', ['-ec', command], {
    cwd,
    env: { ...outsideTheProject, BOOK: ROOT, ONE_POD_BOOK: book },
  });
  expect(exitCode, stderr).toBe(0);
  return cwd;
}

export interface ReadersCluster {
  /** The path of the kubeconfig file. */
  readonly kubeconfig: string;
  kubectl(line: string): Promise<ProcessResult>;
}

/** What each step tells the reader to look for, and the commands that fail. Only node-3 has no Pods. */
export const expectedOutcomes = {
  'mutating-admission': { output: /^ +team: web$/m, failed: [] },
  'validating-admission': {
    output: /denied the request: We don't trust example.org/,
    failed: ['kubectl run nginx --image example.org/nginx'],
  },
  score: { output: /^default +nginx .* node-3 /m, failed: [] },
  filter: { output: /^default +nginx .* node-3 /m, failed: [] },
};

export type StepName = keyof typeof expectedOutcomes;

/**
 * The test cluster's nodes. By default, the scheduler prefers the two large ones, although each has a Pod.
 */
export const nodes = [
  { name: 'node-1', cpu: '32' },
  { name: 'node-2', cpu: '32' },
  { name: 'node-3', cpu: '1' },
];
export const otherPods = ['node-1', 'node-2'].map(
  (node) => `run on-${node} --image nginx --overrides '{"spec":{"nodeName":"${node}"}}'`,
);

/** The file that a reader downloads. */
const downloads: Readonly<Record<StepName, string>> = {
  'mutating-admission': readCellFile('workbench/mutate/webhook.ts'),
  'validating-admission': readCellFile('workbench/validate/starter-4-webhook.ts'),
  score: readCellFile('workbench/score/plugin.ts').replace(
    'node.name === favorite',
    'node.pods.length === 0',
  ),
  filter: readCellFile('workbench/filter/plugin.ts').replace(
    "node.labels['disk'] === 'broken'",
    'node.pods.length > 0',
  ),
};

export const usesExtender = (step: StepName): boolean => step === 'score' || step === 'filter';

/**
 * Runs a workbench's commands against `cluster`, and checks their output. `download` has the reader's file,
 * and the flags that the page adds for it.
 */
export async function runWorkbenchCommands(
  step: StepName,
  folder: string,
  cluster: ReadersCluster,
  download = { file: downloads[step], flags: '' },
): Promise<void> {
  // The “Filter” workbench shares its commands with “Score”.
  const { name } = workbenches.find((each) => each.step === (usesExtender(step) ? 'score' : step)) ?? {};
  const section = readFileSync(join(ROOT, `content/workbenches/${name}-workbench.mdx`), 'utf8');
  // Use the installed package. tests/e2e/site-package.spec.ts covers downloading it from the site.
  const serve = `npx --no-install one-pod ${/<OnePodCommand args="(.*?)"/.exec(section)?.[1]}`.replace(
    'plugin.ts',
    `$& ${download.flags}`,
  );
  const lines = [...section.matchAll(/```sh\n(.*?)\n```/gs)].flatMap(([, block = '']) =>
    block.replaceAll('\\\n', '').split('\n'),
  );
  writeFileSync(join(folder, usesExtender(step) ? 'plugin.ts' : 'webhook.ts'), download.file);
  // Offline, npx can only run the package that's installed.
  const env = {
    ...process.env,
    ...outsideTheProject,
    npm_config_offline: 'true',
    KUBECONFIG: cluster.kubeconfig,
  };
  const server = spawn('sh', ['-c', serve.replace('MY_IP', MY_IP)], { cwd: folder, env, detached: true });
  await waitUntilListening(server);
  onTestFinished(async () => {
    // Ctrl+C goes to the whole process group.
    signalGroup(server, 'SIGINT');
    await once(server, 'close');
  });
  let output = '';
  const failed: string[] = [];
  for (const line of lines) {
    const { stdout, stderr, exitCode } = await cluster.kubectl(line);
    output += stdout + stderr;
    if (exitCode !== 0) failed.push(line);
  }
  expect(output).toMatch(expectedOutcomes[step].output);
  expect(failed, output).toEqual(expectedOutcomes[step].failed);
}
