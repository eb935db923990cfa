import { brotliCompressSync } from 'node:zlib';
import { fewThenSlow } from '@one-pod/simulator/internal/tests/soak.ts';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { describe, expect, test } from 'vitest';
import { project } from '../../../src/browser/pictures/shapes/projection.ts';
import { overlap } from '../../../src/browser/pictures/world/labels.ts';
import { ETCD, scoreAt } from '../../../src/browser/pictures/world/layout.ts';
import {
  buildFrame,
  buildScript,
  type StoryFrame,
  type StoryScript,
} from '../../../src/browser/pictures/world/story/frame.ts';
import { posterSvg } from '../../../src/browser/pictures/world/story/poster-file.tsx';
import { drawStoryStills } from '../../../src/browser/pictures/world/story/stills.tsx';
import { stopsOf } from '../../../src/browser/pictures/world/story/timeline.ts';
import { framingOf, placeFrameLabels, World } from '../../../src/browser/pictures/world/story/world.tsx';
import type { Story } from '../../../src/explain/story/story.ts';
import { tellStory } from '../../../src/explain/story/tell.ts';

const manifest = (...objects: object[]) => ({
  command: '',
  manifest: objects.map((each) => JSON.stringify(each)).join('\n---\n'),
});
const nginx = { name: 'nginx', image: 'nginx' };
const pod = (spec: object) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web', labels: { app: 'web' } },
  spec: { containers: [nginx], ...spec },
});
const workload = (kind: string, spec: object, podSpec: object = {}) => ({
  apiVersion: 'apps/v1',
  kind,
  metadata: { name: 'web' },
  spec: {
    selector: { matchLabels: { app: 'web' } },
    template: { metadata: { labels: { app: 'web' } }, spec: { containers: [nginx], ...podSpec } },
    ...spec,
  },
});

const inputs = {
  pod: { command: 'kubectl run nginx --image nginx' },
  deployment: { command: 'kubectl create deployment nginx --image nginx --replicas 3' },
  cronJob: { command: 'kubectl create cronjob tick --image busybox --schedule "* * * * *" -- date' },
  configMap: { command: 'kubectl create configmap settings' },
  typo: { command: 'kubectl run nginx --image nginx:latets' },
  crash: { command: 'kubectl run box --image busybox -- false' },
  invalid: manifest(pod({ restartPolicy: 'Sometimes' })),
  noNode: manifest(pod({ nodeSelector: { disk: 'ssd' } })),
  ownNode: manifest(pod({ nodeName: 'node-2' })),
  volume: manifest(
    pod({
      containers: [{ ...nginx, volumeMounts: [{ name: 'a', mountPath: '/a' }] }],
      volumes: [{ name: 'a', configMap: { name: 'a' } }],
    }),
  ),
  init: manifest(pod({ initContainers: [{ name: 'first', image: 'busybox', command: ['true'] }] })),
  probe: manifest(pod({ containers: [{ ...nginx, readinessProbe: { httpGet: { port: 81 } } }] })),
  service: manifest(pod({}), {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'web' },
    spec: { selector: { app: 'web' }, ports: [{ port: 80 }] },
  }),
  statefulSet: manifest(workload('StatefulSet', { replicas: 3 })),
  daemonSet: manifest(workload('DaemonSet', {}, { tolerations: [{ operator: 'Exists' }] })),
};
type Name = keyof typeof inputs;

const scripts = {} as Record<Name, StoryScript>;
for (const [name, input] of Object.entries(inputs))
  scripts[name as Name] = buildScript(await tellStory(input));

const scenesOf = ({ story }: StoryScript): string[] => [
  'title',
  ...story.scenes.filter(({ state }) => state !== 'unreached').map(({ id }) => id),
  'poster',
];
const textsOf = ({ labels }: StoryFrame): string[] => labels.map(({ text }) => text);
const sandboxOf = (script: StoryScript, { state }: StoryFrame) =>
  state.nodes[script.pod?.node ?? '']?.sandbox;

/** The frames of a scene, ten for each stop. */
const framesOf = (script: StoryScript, scene: string): StoryFrame[] =>
  Array.from({ length: stopsOf(script.timeline, scene).length * 10 - 9 }, (_, step) =>
    buildFrame(script, scene, step / 10),
  );

for (const [some, options] of fewThenSlow(Object.keys(inputs) as Name[], 2))
  describe.each(some)('the title page’s animation for the input “%s”', options, (name) => {
    const script = scripts[name];

    test('renders no NaN, undefined or Infinity in any scene', () => {
      for (const scene of scenesOf(script))
        for (const time of [0.7, undefined])
          expect(
            renderToString(h(World, { script, scene, width: 900, height: 700, ...(time && { time }) })),
            scene,
          ).not.toMatch(/NaN|undefined|Infinity/);
    });

    test('ends each scene with no overlapping labels, and no write or layer in transit', () => {
      for (const scene of scenesOf(script)) {
        const frame = buildFrame(script, scene);
        expect(frame.labels.length, scene).toBeLessThanOrEqual(scene === 'poster' ? 15 : 12);
        expect(
          frame.state.movers.filter(({ key }) => /^(?:write|layer) /.test(key)),
          scene,
        ).toEqual([]);
        for (const [width, height] of [
          [965, 800],
          [820, 620],
          [390, 340],
        ] as const) {
          const boxes = placeFrameLabels(frame, framingOf(frame, { width, height })).map(({ box }) => box);
          expect(
            boxes.filter((box, index) => boxes.slice(index + 1).some((other) => overlap(box, other))),
            `${scene} at ${width}`,
          ).toEqual([]);
        }
      }
    });

    test('shows an error label in the scene where the run gets stuck, if any', () => {
      const { verdict, scenes } = script.story;
      const stuck = scenes.find(({ state }) => state === 'stuck');
      const alarms = buildFrame(script, stuck?.id ?? 'title').labels.filter(
        ({ tone, look }) => tone === 'bad' && look === 'loud',
      );
      expect(alarms.length > 0).toBe(verdict !== undefined);
    });

    test('has a self-contained SVG poster, with a number for each scene that it reached', () => {
      const svg = posterSvg(script.story);
      expect(svg).toContain('Saiyam Pathak');
      // An attribute without a value isn't XML.
      expect(svg.replace(/="[^"]*"/g, '=').match(/<\w+(?: [\w-]+=)* [\w-]+[ >]/g)).toBeNull();
      expect(svg).not.toMatch(/var\(|calc\(|light-dark|=""/);
      const numbers = buildFrame(script, 'poster').labels.filter(({ look }) => look === 'number');
      expect(numbers.map(({ text }) => Number(text))).toEqual(
        scenesOf(script)
          .slice(2)
          .map((_, index) => index + 1),
      );
    });
  });

test('the title scene starts empty, and labels each component when the Pod reaches it', () => {
  const frames = framesOf(scripts.pod, 'title');
  expect(frames[0]?.state.movers).toEqual([]);
  const named = [
    'your laptop',
    'API server',
    'etcd',
    'scheduler',
    'kubelet',
    'containerd',
    'registry',
    'nginx',
  ];
  expect([...new Set(frames.flatMap(textsOf))]).toEqual(named);
});

test('runc starts a bare process, adds its cgroup, namespaces and layers, and then disappears', () => {
  const frames = Array.from({ length: 41 }, (_, step) => buildFrame(scripts.pod, 'process', step / 20));
  const order = ['runc', 'a bare process', 'cgroup', 'Linux namespaces', 'the image’s layers', 'nginx'];
  expect([...new Set(frames.flatMap(textsOf))]).toEqual(order);
  expect(frames.at(-1)?.state.movers.map(({ key }) => key)).not.toContain('runc');
});

test('a phone’s picture has at most three labels', () => {
  for (const scene of scenesOf(scripts.deployment).slice(0, -1))
    for (const frame of framesOf(scripts.deployment, scene))
      expect(
        placeFrameLabels(frame, framingOf(frame, { width: 390, height: 290 })).length,
        scene,
      ).toBeLessThanOrEqual(3);
});

test('the story draws each of the Pod’s writes on its way to etcd', () => {
  const frames = scenesOf(scripts.pod).flatMap((scene) => framesOf(scripts.pod, scene));
  const travellers = frames.flatMap(({ state }) => state.movers.map(({ key }) => key));
  expect([...new Set(travellers.filter((key) => key.startsWith('write ')))]).toEqual([
    'write 1',
    'write 2',
    'write 3',
    'write 4',
  ]);
});

test('the kubelet is only shown receiving the Pod after the scheduler’s binding is stored', () => {
  const keys = framesOf(scripts.pod, 'bind').map(({ state }) => state.movers.map(({ key }) => key));
  expect(keys.findLastIndex((each) => each.includes('write 1'))).toBeLessThan(
    keys.findIndex((each) => each.includes('hear 0')),
  );
});

test('an invalid Pod stops at the API server’s fourth check, and etcd stays empty', () => {
  const { state } = buildFrame(scripts.invalid, 'check');
  expect(state.rejectingGate).toBe(3);
  expect(state.movers.map(({ key }) => key)).toEqual(['original']);
  expect(buildFrame(scripts.pod, 'store').state.movers.find(({ key }) => key === 'stored 0')?.at[0]).toBe(
    ETCD,
  );
});

test('the nodes’ score stacks share a baseline on screen', () => {
  expect(new Set([0, 1, 2, 3].map((index) => project(scoreAt(index))[1].toFixed(3))).size).toBe(1);
});

test('a StatefulSet’s Pods start one after another, and a Deployment’s together', () => {
  const running = ({ state }: StoryFrame): number =>
    Object.values(state.nodes).flatMap(({ pods }) => pods.filter(({ size }) => size > 0)).length;
  expect(running(buildFrame(scripts.deployment, 'process'))).toBe(2);
  expect(running(buildFrame(scripts.statefulSet, 'process'))).toBe(0);
  expect([...new Set(framesOf(scripts.statefulSet, 'report').map(running))]).toEqual([0, 1, 2]);
});

test('an init container has exited before the main one starts', () => {
  const states = framesOf(scripts.init, 'process').map((frame) => sandboxOf(scripts.init, frame)?.containers);
  expect(states.find((containers) => containers?.[1]?.size)?.[0]).toMatchObject({
    tone: 'quiet',
    mark: 'tick',
    cgroup: 0,
  });
});

test('a sandbox without a network is drawn with no veth pair and no IP address', () => {
  const { story, pod } = scripts.pod;
  const { ip, ...rest } = pod as NonNullable<typeof pod>;
  const failed = buildScript({
    ...story,
    pods: [{ ...rest, sandbox: { askedAt: rest.sandbox.askedAt ?? 0 } }],
  });
  const notesOf = (script: StoryScript) => buildFrame(script, 'sandbox').labels.map(({ note }) => note);
  expect(notesOf(scripts.pod)).toContain(ip);
  expect(notesOf(failed)).not.toContain(ip);
  expect(sandboxOf(failed, buildFrame(failed, 'sandbox'))).toMatchObject({ tray: 1, cable: 0, pause: 0 });
});

test('with 50 nodes, the Pod’s node is drawn separately, and the scheduler lists the best four', () => {
  const { story } = scripts.pod;
  const more = Array.from({ length: 46 }, (_, index) => ({
    name: `node-${index + 4}`,
    isControlPlane: false,
    cpu: '1',
    memory: '1Gi',
    points: [],
    total: 1,
  }));
  const large: Story = { ...story, nodes: [...story.nodes, ...more] };
  const script = buildScript(large);
  expect(script.layout.plots.map(({ nodes }) => nodes.length)).toEqual([1, 17, 16, 16]);
  expect(textsOf(buildFrame(script, 'schedule')).filter((text) => text.startsWith('node-'))).toEqual([
    'node-1',
    'node-2',
    'node-3',
    'node-4',
  ]);
});

test('the scenes’ still images stay small, and every SVG reference resolves', () => {
  const { shared, byScene } = drawStoryStills(scripts.pod.story);
  const html = shared + Object.values(byScene).join('');
  expect(html.length).toBeLessThan(230_000);
  expect(brotliCompressSync(html).length).toBeLessThan(22_000);
  expect([...html.matchAll(/href="#(\w+)"/g)].filter(([, id]) => !shared.includes(`id="${id}"`))).toEqual([]);
});
