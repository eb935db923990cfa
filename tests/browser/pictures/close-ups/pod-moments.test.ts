/** Checks that at each stop of the pictures in steps 1 to 23, the Pod's displayed status matches kubectl. */

import { expect, test } from 'vitest';
import type { Cluster, PromptAnswer } from '#engine';
import { readPodMoments } from '../../../../src/browser/pictures/close-ups/pod-moments.ts';
import { buildScene, stopsOf } from '../../../../src/browser/pictures/close-ups/scene.ts';
import { type Settings, withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { parseTerminalCommand } from '../../../../src/browser/state/terminal/command-lines.ts';
import { buildCardProgram } from '../../../../src/browser/widgets/cell/source.ts';
import { readCard } from '../../../../src/build/book/card-files.ts';
import { bookSteps } from '../../../../src/build/book/steps.ts';
import { closeUpOf } from '../../../../src/build/book/still-close-up.ts';
import { whatIfsIn } from '../../../../src/build/book/what-ifs.ts';
import { readPodDocument } from '../../../../src/explain/questions/pod-document.ts';
import { runText } from '../../../content/run-cell.ts';
import { nodeStore } from '../../state/run/node-sandbox.ts';
import { programOf } from './play.ts';

async function visitStops(step: string, settings: Settings = {}) {
  const closeUp = await closeUpOf(step);
  const run = await runText(withSettings(programOf(closeUp), settings, closeUp.settings));
  const scene = buildScene(closeUp, run);
  const stops = stopsOf(closeUp, scene);
  const moments = readPodMoments(closeUp, scene, run).map((moment, index) => ({
    ...moment,
    stop: stops[index]?.name ?? '',
  }));
  expect(moments).toHaveLength(stops.length);
  const events = closeUp.findStopEvents?.(run, scene.subject ?? '', scene.facts) ?? {};
  return { run, events, moments: moments.filter((_, index) => !stops[index]?.isMissed) };
}

test.each(bookSteps().filter(({ number }) => number <= 23))(
  'the Pod’s status in the $name picture matches kubectl throughout, including in what-ifs',
  async ({ name, text }) => {
    for (const settings of [{}, ...whatIfsIn(text).map(({ set }) => set)]) {
      const { run, events, moments } = await visitStops(name, settings);
      for (const { stop, pod, position, status, isStored } of moments) {
        const where = `${stop} with ${JSON.stringify(settings)}`;
        expect(Object.keys(events), where).toContain(stop);
        const [namespace, podName] = pod.split('/');
        const request = {
          kind: 'kubectl',
          line: `get pods -n ${namespace} ${podName} --no-headers`,
          at: position,
        } as const;
        const { stdout, stderr } = (await (run.cluster as Cluster).prompt(
          request,
          async () => 'go on',
        )) as PromptAnswer;
        if (isStored) expect(status.split(/[ ,]/), where).toContain(stdout.split(/ +/)[2]);
        else expect(stderr, where).toContain('NotFound');
      }
    }
  },
);

test.each([
  ['command-line', 'Image', 'nginx is on your laptop', undefined],
  ['etcd-and-raft', 'Copy', 'nginx is in the API server, but not stored yet', undefined],
  ['created', 'Start', 'nginx is on your laptop', 'Earlier'],
  ['created', 'Answer', 'nginx is Pending', undefined],
  ['created', 'Status', 'nginx is Running on node-1', 'Later'],
  ['bind', 'Store', 'nginx is Pending, assigned to node-1', undefined],
  ['runc', 'Start', 'nginx is running, but kubectl says ContainerCreating', undefined],
])('in %s, the stop %s says "%s"', async (step, name, status, when) => {
  const moment = (await visitStops(step)).moments.find(({ stop }) => stop === name);
  expect([moment?.status, moment?.when]).toEqual([status, when]);
});

test('readPodDocument names the Pod’s file, and attributes nodeName to the scheduler after the binding', async () => {
  const { run, moments } = await visitStops('bind');
  const [, assumed, stored] = moments.map(({ pod, position }) => readPodDocument(run, pod, position));
  expect(assumed?.file).toBe('nginx.yaml');
  expect(new Set(assumed?.lines.map(({ step }) => step))).toEqual(new Set([1, 7, 8, 10]));
  expect(stored?.lines.find(({ path }) => path === 'spec.nodeName')).toMatchObject({
    author: { name: 'scheduler' },
    step: 15,
  });
});

/** What each step's text promises about the commands that it suggests, in order. */
const suggestedOutputs: Readonly<Record<string, readonly RegExp[]>> = {
  created: [/nginx +0\/1 +Pending/],
  bind: [/Pending +0 +\S+( +<none>){4}/],
  'run-pod-sandbox': [/^\d+\n$/],
  runc: [/Running +nginx/, /nginx +0\/1 +ContainerCreating/],
};

test.each(bookSteps().filter(({ text }) => text.includes('try-command')))(
  'the commands that $name suggests print what its text says, at their paragraph’s stop',
  async ({ name, number, text }) => {
    const { moments } = await visitStops(name);
    const closeUp = await closeUpOf(name);
    const program = buildCardProgram(readCard(closeUp.program), programOf(closeUp));
    const { store } = nodeStore();
    store.setClusterSource({ firstRun: () => ({ program, trigger: 'page', title: name }) });
    const outputs: string[] = [];
    for (const match of text.matchAll(/class="try-command">`(.+?)`/g)) {
      const cue = [...text.slice(0, match.index).matchAll(/<Cue stop="(.+?)"/g)].at(-1)?.[1];
      const moment = moments.find(({ stop }) => stop === cue);
      store.pictureMoment.value = moment && { ...moment, step: number, section: 'lesson' };
      const command = parseTerminalCommand(match[1] ?? '');
      if (command.kind === 'kubectl') outputs.push((await store.command(command)).stdout);
      expect(store.isAtPicture.value).toBe(true);
    }
    expect(outputs).toEqual(suggestedOutputs[name]?.map((pattern) => expect.stringMatching(pattern)));
  },
);
