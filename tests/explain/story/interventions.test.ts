/**
 * Tests the story's interventions, such as stopping the scheduler. Each one causes a real run, which the
 * picture and the text must match.
 */
// @module-tag slow
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { describe, expect, test } from 'vitest';
import { Cluster } from '#engine';
import { readTimeAndStatus, timelineLengthOf } from '../../../src/browser/pages/story/run-timeline.tsx';
import { describeInterventionResult } from '../../../src/browser/pages/story/words/interventions.ts';
import { onScreen } from '../../../src/browser/pictures/world/camera.ts';
import { buildFrame, buildScript } from '../../../src/browser/pictures/world/story/frame.ts';
import { handlesOf } from '../../../src/browser/pictures/world/story/handles.ts';
import { framingOf, placeFrameLabels, World } from '../../../src/browser/pictures/world/story/world.tsx';
import type { StoryInput } from '../../../src/explain/story/input.ts';
import type { Intervention } from '../../../src/explain/story/interventions/intervention.ts';
import type { Story, StoryScene } from '../../../src/explain/story/story.ts';
import { tellStory } from '../../../src/explain/story/tell.ts';
import { pastedInput, service, workload } from './manifests.ts';

const nginx = { command: 'kubectl run nginx --image nginx' };
const inputs: Readonly<Record<string, StoryInput>> = {
  'a Pod': nginx,
  'a typed Deployment': { command: 'kubectl create deployment nginx --image nginx --replicas 3' },
  'a pasted manifest': pastedInput(
    workload(
      'Deployment',
      '',
      'containers: [{name: app, image: example.com/shop:1, envFrom: [{secretRef: {name: keys}}]}]',
    ),
    service('app: web', 'port: 80'),
  ),
};

const sceneOf = ({ scenes }: Story, id: string): StoryScene =>
  scenes.find((each) => each.id === id) as StoryScene;
const sceneText = (story: Story, id: string): string =>
  Object.values(describeInterventionResult(story, sceneOf(story, id)))
    .filter(Boolean)
    .join(' ');
const stuckIn = ({ scenes }: Story): string | undefined => scenes.find(({ state }) => state === 'stuck')?.id;

/** Runs a story's program, and returns what it displays. */
async function printedBy({ program = '' }: Story): Promise<string> {
  const printed: string[] = [];
  const display = (value: string | { stdout: string }) =>
    printed.push(typeof value === 'string' ? value : value.stdout);
  const body = program.replace(/^import .*/, '');
  await new Function('Cluster', 'display', `return (async () => {${body}})()`)(Cluster, display);
  return printed.join('');
}

test.for<[string, Intervention[], string | undefined, string, RegExp]>([
  ['send', ['stop kube-apiserver'], 'send', 'stays on the laptop', /172.18.0.2:6443 was refused/],
  ['check', ['as jane'], 'check', 'Nothing is stored', /User "jane" cannot create resource "pods"/],
  ['store', ['stop etcd-3'], undefined, 'still a majority', /Running/],
  ['store', ['stop etcd-3', 'stop etcd-2'], 'store', 'waits for 34 s,', /Timeout/],
  ['watch', ['stop kube-scheduler'], 'watch', 'just waits, as `Pending`', /Pending/],
  ['watch', ['pause kube-scheduler'], undefined, '`Running` on node-1', /Running/],
  ['watch', ['stop kube-controller-manager'], undefined, '`Running` on node-1', /Running/],
  ['schedule', ['cordon node-1'], undefined, 'picks node-2', /Running.*node-2/],
  ['schedule', ['cordon node-1', 'cordon node-2', 'cordon node-3'], 'schedule', 'No node is left', /Pending/],
  [
    'bind',
    ['assign node-2', 'stop kube-scheduler'],
    undefined,
    'on node-2 still gets its copy',
    /Running.*node-2/,
  ],
  ['sandbox', ['stop containerd/node-1'], 'sandbox', 'is `ContainerCreating`', /ContainerCreating/],
  ['image', ['stop registry'], 'image', 'keeps its sandbox', /Image.*10\.244\.1\.2/],
  [
    'process',
    ['kill nginx'],
    undefined,
    "RESTARTS is 1. It's the same Pod, still at 10.244.1.2",
    /Running +1 /,
  ],
  [
    'report',
    ['cut node-1'],
    undefined,
    '`Running` for 6 minutes, and only then `Terminating`',
    /Terminating/,
  ],
])(
  'in the scene %s, the text, picture and program agree after %j',
  async ([scene, interventions, stuck, expectedText, printed]) => {
    const story = await tellStory(nginx, { interventions });
    expect(stuckIn(story)).toBe(stuck);
    expect(story.verdict?.isIntended).toBe(stuck && true);
    expect(sceneText(story, scene)).toContain(expectedText);
    expect(await printedBy(story)).toMatch(printed);
    expect(story.program).toContain('new Cluster({\n  etcd: { members: 3 },\n});');

    const frame = buildFrame(buildScript(story), scene);
    const { at, status } = readTimeAndStatus(story, frame.moment);
    expect(at, 'the clock is within its bar').toBeLessThanOrEqual(timelineLengthOf(story));
    const named = sceneText(story, scene).match(/Pending|ContainerCreating|Running|Terminating/g);
    if (named) expect(status, 'the words end where the picture does').toBe(named.at(-1));
  },
);

test('the label of a killed process is red for as long as it says “killed”', async () => {
  const script = buildScript(await tellStory(nginx, { interventions: ['kill nginx'] }));
  const frames = Array.from({ length: 400 }, (_, at) => buildFrame(script, 'process', at / 20));
  const killed = frames.flatMap(({ labels }) => labels.filter(({ note }) => note === 'killed'));
  expect([...new Set(killed.map(({ tone }) => tone))]).toEqual(['bad']);
});

describe.each(Object.entries(inputs))('for %s', (name, input) => {
  // The pasted manifest has a Deployment too.
  const tags = name === 'a typed Deployment' ? ['soak'] : [];
  test('each scene’s first intervention gives a run that can be drawn, described and run as code', {
    tags,
  }, async () => {
    const script = buildScript(await tellStory(input));
    const touchable = script.story.scenes.filter((scene) => handlesOf(script, scene).length > 0);
    expect(touchable).toHaveLength(10);
    for (const scene of touchable) {
      const interventions = handlesOf(script, scene)[0]?.leadsTo;
      const story = await tellStory(input, { interventions });
      const changed = buildScript(story);
      expect(sceneOf(story, scene.id).state, scene.id).not.toBe('unreached');
      expect(story.verdict?.isIntended ?? !story.verdict, scene.id).toBe(true);
      expect(
        handlesOf(changed, sceneOf(story, scene.id)).some(({ isOn }) => isOn),
        scene.id,
      ).toBe(true);
      const description = sceneText(story, scene.id);
      const picture = renderToString(h(World, { script: changed, scene: scene.id, width: 900, height: 700 }));
      expect(description + picture, scene.id).not.toMatch(/NaN|undefined|``/);
      expect(await printedBy(story), scene.id).toContain(story.printed.text.split('\n').at(-1));
    }
  });
});

test.for(Object.entries(inputs))(
  'without the scheduler, an older Pod serves while %s waits',
  async ([, input]) => {
    const story = await tellStory(input, { interventions: ['stop kube-scheduler'] });
    const { state, labels } = buildFrame(buildScript(story), 'watch');
    expect(state.movers.filter(({ on }) => on === 'scheduler')).toEqual([]);
    expect(labels.map(({ text, note }) => [text, note])).toEqual([
      ['API server', undefined],
      ['scheduler', 'stopped'],
      ['Pending', 'Your new Pod waits.'],
      ['an older Pod', 'answers 3 of 3 requests'],
    ]);
    expect(sceneText(story, 'watch')).toContain('keeps serving');
    expect((await printedBy(story)).match(/200 OK/g)).toHaveLength(3);
  },
);

test.for<[string, Intervention[]]>([
  ['watch', []],
  ['watch', ['stop kube-scheduler']],
  ['watch', ['pause kube-scheduler']],
  ['watch', ['cordon node-1', 'pause kube-scheduler']],
  ['bind', []],
  ['bind', ['assign node-2', 'stop kube-scheduler']],
  ['report', ['cut node-1']],
])(
  'on a phone, %s with %j shows the stored Pod, the kubelets and the Pods',
  async ([scene, interventions]) => {
    const frame = buildFrame(buildScript(await tellStory(nginx, { interventions })), scene);
    const framing = framingOf(frame, { width: 390, height: 354 });
    const stored = frame.state.movers.filter(({ on }) => on === 'etcd');
    expect(stored).toHaveLength(1);
    for (const {
      at: [u, v, z],
    } of [...stored, ...frame.keepClear]) {
      const [x, y] = onScreen(framing.camera, [u, v, z + 30]);
      expect(Math.min(x, y, 390 - x, 354 - y)).toBeGreaterThan(24);
      expect(
        placeFrameLabels(frame, framing).filter(
          ({ box }) => box.left < x && x < box.right && box.top < y && y < box.bottom,
        ),
      ).toEqual([]);
    }
  },
);

test('the story ends with the page that nginx serves, but has no page for an unknown image', async () => {
  expect((await tellStory(nginx)).page).toBe('Welcome to nginx!');
  expect((await tellStory({ command: 'run shop --image example.com/shop' })).page).toBeUndefined();
});

test.for([
  ['node-1', true],
  ['node-2', false],
] as const)(
  'whether the story says that a Pod assigned to %s bypasses the cordon on node-1: %s',
  async ([node, bypasses]) => {
    const story = await tellStory(nginx, { interventions: ['cordon node-1', `assign ${node}`] });
    expect(sceneText(story, 'bind').includes('bypasses your cordon')).toBe(bypasses);
    expect(buildFrame(buildScript(story), 'image').labels.some(({ text }) => text === 'your cordon')).toBe(
      bypasses,
    );
  },
);
