/**
 * Records scenarios.yaml on a cluster with one node, in the format of tests/golden/recordings/life.
 *
 *     npm run record:life -- SETTINGS.yaml FOLDER [--only PREFIX] [--runs 2] [--namespace life]
 *
 * Use a cluster that you can spare: `node-dies` stops its kubelet.
 */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { parse } from 'yaml';
import { type Operator, perform } from '../../golden/adapters/life/perform.ts';
import type { RecordedRun, Recording, Scenario } from '../../golden/adapters/life/recording.ts';
import { Machine } from './machine.ts';
import { Observer } from './observer.ts';
import { addSecondNode } from './second-node.ts';
import { Traffic } from './traffic.ts';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    only: { type: 'string', default: '' },
    runs: { type: 'string', default: '2' },
    namespace: { type: 'string', default: 'life' },
  },
});
const { namespace } = values;
const [settings, folder] = positionals;
const runLetters = [...'abcdefghi'.slice(0, Number(values.runs))];
const all: Scenario[] = parse(readFileSync(join(import.meta.dirname, 'scenarios.yaml'), 'utf8'), {
  merge: true,
  maxAliasCount: -1,
}).scenarios;
const scenarios = all.filter(({ name }) => name.startsWith(values.only));
if (!settings || !folder || !/^[1-9]$/.test(values.runs) || scenarios.length === 0) {
  console.error(
    'Usage: npm run record:life -- SETTINGS.yaml FOLDER [--only PREFIX] [--runs 1 to 9] [--namespace NAME]',
  );
  console.error(`The scenarios are ${all.map(({ name }) => name).join(', ')}.`);
  process.exit(2);
}

const machine = new Machine(settings);
const { items: nodes } = JSON.parse(await machine.kubectl('get nodes -o json'));
if (nodes.length !== 1) throw new Error(`The cluster must have one node, and it has ${nodes.length}.`);
const { kubeletVersion, containerRuntimeVersion } = nodes[0].status.nodeInfo;
const versions = { kubernetes: kubeletVersion, runtime: containerRuntimeVersion };

mkdirSync(folder, { recursive: true });
// This fails if the namespace exists, so the recorder only deletes what it created.
await machine.kubectl(`create namespace ${namespace}`);
try {
  await machine.kubectl(`-n ${namespace} wait serviceaccount/default --for create`);
  for (const scenario of scenarios) {
    const runs: RecordedRun[] = [];
    for (const letter of runLetters) runs.push(await record(scenario, letter));
    writeFileSync(
      join(folder, `${scenario.name}.json`),
      formatRecording({ format: 'life', versions, ...scenario, runs }),
    );
  }
} finally {
  await machine.kubectl(`delete namespace ${namespace} --timeout 60s`);
}

async function record(scenario: Scenario, letter: string, triesLeft = 2): Promise<RecordedRun> {
  const { name, given, actions } = scenario;
  const observer = new Observer(machine, namespace);
  const traffic = new Traffic(machine, observer);
  let isKubeletStopped = false;
  const operator: Operator = {
    async kubectl(line, stdin) {
      const at = Date.now();
      const output = await machine.kubectl(`-n ${namespace} ${line}`, stdin);
      if (!line.includes('jsonpath'))
        observer.note(at, { kind: 'command', line, ms: Date.now() - at, output });
      return output;
    },
    sleep: (seconds) => setTimeout(seconds * 1_000),
    request: (address) => traffic.once(address),
    startTraffic: (address) => traffic.start(address),
    async kubelet(what) {
      observer.note(Date.now(), { kind: 'kubelet', what });
      isKubeletStopped = what === 'stop';
      await machine.onNode(machine.settings[`${what}Kubelet`]);
    },
  };
  const removeNode = actions.some((action) => 'kubelet' in action) ? await addSecondNode(machine) : undefined;
  let start: number;
  try {
    await observer.start(nodes[0].metadata.name);
    await perform(given, operator);
    start = Date.now();
    await perform(actions, operator);
  } finally {
    await observer.stop();
    if (isKubeletStopped) await operator.kubelet('start');
    await removeNode?.();
    await machine.kubectl(`-n ${namespace} delete deployments,replicasets,services,pods --all --timeout 60s`);
  }
  if (observer.hasMissedRules) {
    const problem = `${name}, run ${letter}: the machine was too slow to read the rules between two syncs.`;
    if (triesLeft === 0) throw new Error(problem);
    console.log(`${problem} Trying again.`);
    return record(scenario, letter, triesLeft - 1);
  }
  const { sent, lost } = traffic;
  console.log(`${name}, run ${letter}: lost ${lost} of ${sent} requests`);
  const timeline = observer.entries
    .toSorted((a, b) => a.at - b.at)
    .map((entry, index) => ({ id: `${letter}${index + 1}`, ...entry, at: Math.round(entry.at - start) }));
  return { requests: { sent, lost }, timeline };
}

/** Formats a recording as JSON, with one line for each action and each timeline entry. */
function formatRecording({ given, actions, runs, ...head }: Recording): string {
  const list = (items: readonly unknown[]) =>
    `[\n${items.map((item) => JSON.stringify(item)).join(',\n')}\n]`;
  const run = ({ requests, timeline }: RecordedRun) =>
    `{"requests":${JSON.stringify(requests)},"timeline":${list(timeline)}}`;
  return `${JSON.stringify(head).slice(0, -1)},\n"given":${list(given)},\n"actions":${list(actions)},\n"runs":[\n${runs.map(run).join(',\n')}\n]}\n`;
}
