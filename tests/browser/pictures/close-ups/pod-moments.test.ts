// @module-tag slow
/** Checks that at each stop of a step's picture, the drawing and kubectl agree. */

import { expect, test } from 'vitest';
import type { Cluster, PromptAnswer } from '#engine';
import { readPodMoments } from '../../../../src/browser/pictures/close-ups/pod-moments.ts';
import { buildScene, stopsOf } from '../../../../src/browser/pictures/close-ups/scene.ts';
import { type Settings, withSettings } from '../../../../src/browser/pictures/close-ups/settings.ts';
import { APPROVED } from '../../../../src/browser/state/run/run.ts';
import { parseTerminalCommand } from '../../../../src/browser/state/terminal/command-lines.ts';
import { buildCardProgram } from '../../../../src/browser/widgets/cell/source.ts';
import { choosePod, listPodManifests } from '../../../../src/explain/questions/pod-manifests.ts';
import { podsOf } from '../../../../src/explain/questions/requests.ts';
import { withEdits } from '../../../../src/generator/content/mdx/mdx-cells.ts';
import { bookSteps } from '../../../../src/generator/content/steps.ts';
import { whatIfsIn } from '../../../../src/generator/content/what-ifs.ts';
import { readCard } from '../../../../src/generator/programs/card-files.ts';
import { closeUpOf } from '../../../../src/generator/stills/still-close-up.ts';
import { runText } from '../../../content/run-cell.ts';
import { suggestedEditsOf, type TextEdit } from '../../../explain/change/follow-edit.ts';
import { nodeStore } from '../../state/run/node-sandbox.ts';
import { draw, programOf } from './play.ts';

async function visitStops(step: string, settings: Settings = {}, edits: readonly TextEdit[] = []) {
  const closeUp = await closeUpOf(step);
  const program = withEdits(closeUp.program, programOf(closeUp), edits);
  const run = await runText(withSettings(program, settings, closeUp.settings));
  const scene = buildScene(closeUp, run);
  const stops = stopsOf(closeUp, scene);
  const moments = readPodMoments(closeUp, scene, run).map((moment, index) => ({
    ...moment,
    stop: stops[index]?.name ?? '',
  }));
  expect(moments).toHaveLength(stops.length);
  const events = closeUp.findStopEvents?.(run, scene.subject ?? '', scene.facts) ?? {};
  const kubectl = (line: string, at?: number): Promise<PromptAnswer> =>
    (run.cluster as Cluster).prompt(
      { kind: 'kubectl', line: `${line} --no-headers`, ...(at !== undefined && { at }) },
      async () => 'go on',
    ) as Promise<PromptAnswer>;
  const reached = moments.filter((_, index) => !stops[index]?.isMissed);
  const pods = [...podsOf(run), ...listPodManifests(run).map((manifest) => manifest.pod)];
  const pod = closeUp.hasManyPods ? undefined : choosePod(pods, scene.subject ?? '');
  return { run, pod, events, kubectl, drawn: draw(closeUp, run), moments: reached };
}

const originals: Record<string, ReturnType<typeof visitStops>> = {};
const visitOriginal = (step: string): ReturnType<typeof visitStops> => (originals[step] ??= visitStops(step));

/** Finds kubectl's STATUS in the text of the pictures that show it. */
const statusPatterns: Readonly<Record<string, RegExp>> = {
  'sync-pod': /STATUS: (\S+)/,
  'cni-add': /kubectl: \d\/\d (\S+)/,
  pleg: /STATUS (\S+)/,
  'status-patch': /\d\/\d ([A-Z]\w+)/,
};

test.each(bookSteps())(
  'the $name picture matches kubectl throughout, including in what-ifs',
  async ({ name, text }) => {
    for (const settings of [undefined, ...whatIfsIn(text).map(({ set }) => set)]) {
      const { pod, events, moments, kubectl, drawn } = await (settings
        ? visitStops(name, settings)
        : visitOriginal(name));
      for (const { stop, position, node, isStored } of moments) {
        const where = `${stop} with ${JSON.stringify(settings)}`;
        expect(Object.keys(events), where).toContain(stop);
        if (!pod) continue;
        const { stdout, stderr } = await kubectl(`get pods -n ${pod.replace('/', ' ')} -o wide`, position);
        const printed = stdout.split(/ +/)[2];
        if (isStored) expect(stdout.split(/ {2,}/)[6], where).toBe(node ?? '<none>');
        // Step 5's terminal sends the picture's certificate, also if it's from another issuer.
        else expect(stderr, where).toContain(settings?.['issuer'] ? 'Unauthorized' : 'NotFound');
        const shown = statusPatterns[name]?.exec(drawn.at(stop).text)?.[1];
        if (shown) expect(shown, where).toBe(printed);
      }
    }
  },
);

test.each([
  ['command-line', 'Image', 'get pods', /^$/],
  ['etcd-and-raft', 'Copy', 'get pods', /^$/],
  ['created', 'Start', 'get pods', /^$/],
  ['created', 'Answer', 'get pods -o wide', / Pending .*( +<none>){4}/],
  ['created', 'Status', 'get pods -o wide', / Running .* node-1 /],
  ['bind', 'Store', 'get pods -o wide', / Pending .* node-1 /],
  ['deleting', 'Pod', 'get pod app -o wide', / Running .* node-1 /],
  ['deleting', 'Wait', 'get pod app -o wide', / Terminating .* node-1 /],
  ['deleting', 'Remove', 'get pod app', /^$/],
  ['runc', 'Start', 'get pods', / ContainerCreating /],
  ['first-request', 'List', 'get pods -l app=web', /^(web-\d +1\/1 +Running.*\n){3}$/],
  ['coming-back', 'Start', 'get pods', /^(.* Running .*\n){2}$/],
  ['coming-back', 'Change', 'get pods', /^.* Terminating .*\n.* Running .*\n$/],
  ['coming-back', 'Write', 'get pods', / Pending /],
  ['rollout', 'Start', 'get pods', /^.* Running .*\n$/],
  ['rollout', 'New', 'get pods', / ContainerCreating /],
  ['rollout', 'Delete', 'get pods', / Terminating /],
  ['node-dies', 'Failure', 'get node node-1', / Ready /],
  ['node-dies', 'Taint', 'get node node-1', / NotReady /],
  ['node-dies', 'Wait', 'get pods', /^(.* Running .*\n){2}$/],
  ['node-dies', 'Replace', 'get pods', / Terminating /],
])('in %s, the stop %s answers "%s" with what the picture shows', async (step, name, line, output) => {
  const { moments, kubectl } = await visitOriginal(step);
  const moment = moments.find(({ stop }) => stop === name);
  expect(moment).toBeDefined();
  expect((await kubectl(line, moment?.position)).stdout).toMatch(output);
});

test('after step 2’s warm-up, the caption reports the rejection, and the Pod isn’t stored', async () => {
  const { moments, drawn } = await visitStops('kubeconfig', {}, suggestedEditsOf(2));
  expect(drawn.caption).toContain('rejects kubectl’s request');
  expect(moments.at(-1)?.isStored).toBe(false);
});

test('after step 22’s warm-up, kubectl still says CrashLoopBackOff 20 seconds later', async () => {
  const { run, moments, kubectl } = await visitStops('pleg', {}, suggestedEditsOf(22));
  expect((await kubectl('get pods', moments.at(-1)?.position)).stdout).toContain('CrashLoopBackOff');
  await run.cluster?.sleep('20s');
  expect((await kubectl('get pods')).stdout).toContain('CrashLoopBackOff');
});

/** What each step's text promises about the commands that it suggests, in order. */
const suggestedOutputs: Readonly<Record<string, readonly RegExp[]>> = {
  bind: [/Pending +0 +\S+( +<none>){4}/],
  'run-pod-sandbox': [/^\d+\n$/],
  runc: [/Running +nginx/],
};

test.each(bookSteps().filter(({ text }) => text.includes('try-command')))(
  'the commands that $name suggests print what its text says, at their paragraph’s stop',
  async ({ name, text }) => {
    const { moments } = await visitStops(name);
    const closeUp = await closeUpOf(name);
    const program = buildCardProgram(readCard(closeUp.program), programOf(closeUp));
    const { store } = nodeStore();
    store.setClusterSource({ firstRun: () => ({ program, purpose: 'page', origin: APPROVED, title: name }) });
    const outputs: string[] = [];
    for (const match of text.matchAll(/class="try-command">`(.+?)`/g)) {
      const cue = [...text.slice(0, match.index).matchAll(/<Cue stop="(.+?)"/g)].at(-1)?.[1];
      const moment = moments.find(({ stop }) => stop === cue);
      store.pictureMoment.value = moment && { ...moment, section: 'lesson' };
      const command = parseTerminalCommand(match[1] ?? '');
      if (command.kind === 'kubectl') outputs.push((await store.command(command)).stdout);
      expect(store.isAtPicture.value).toBe(true);
    }
    expect(outputs).toEqual(suggestedOutputs[name]?.map((pattern) => expect.stringMatching(pattern)));
  },
);
