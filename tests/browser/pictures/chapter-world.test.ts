import { isSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { describe, expect, test } from 'vitest';
import { shifted } from '../../../src/browser/pictures/shapes/projection.ts';
import { blockCorners, onScreen } from '../../../src/browser/pictures/world/camera.ts';
import { layOutCallouts } from '../../../src/browser/pictures/world/chapter/callouts.ts';
import {
  ChapterWorld,
  type ChapterWorldProps,
} from '../../../src/browser/pictures/world/chapter/chapter-world.tsx';
import { describePicture } from '../../../src/browser/pictures/world/chapter/describe.ts';
import { buildChapterFrame, type ChapterFrame } from '../../../src/browser/pictures/world/chapter/frame.ts';
import type { PlacedCallout } from '../../../src/browser/pictures/world/chapter/place-callouts.ts';
import { layOutPlaces } from '../../../src/browser/pictures/world/chapter/places-layout.ts';
import { buildStage } from '../../../src/browser/pictures/world/chapter/stage.ts';
import { rowDurationMs } from '../../../src/browser/pictures/world/chapter/timing.ts';
import { buildView } from '../../../src/browser/pictures/world/chapter/view.ts';
import { overlap } from '../../../src/browser/pictures/world/labels.ts';
import { DISK } from '../../../src/browser/pictures/world/layout.ts';
import { gateSigns, signAt } from '../../../src/browser/pictures/world/scenery/api-server.tsx';
import type { ChapterLog } from '../../../src/compact/chapters/chapter-log.ts';
import { CHAPTER_FILES } from '../../../src/explain/chapters/chapters.ts';
import { rowsOf } from '../../../src/explain/chapters/cluster-at.ts';
import type { Shot } from '../../../src/explain/chapters/shot.ts';
import { type ChapterChanges, runChapter } from '../../compact/run-chapter.ts';

type Size = readonly [width: number, height: number];
const LAPTOP: Size = [774, 400];
const PHONE: Size = [380, 250];
const SIZES: Size[] = [[774, 400], [688, 352], [774, 297], [640, 360], [1094, 588], PHONE];

const frameOf = (log: ChapterLog, time = Infinity): ChapterFrame =>
  buildChapterFrame(buildStage(log), time, []);

function layOut(log: ChapterLog, [width, height] = LAPTOP, time = Infinity, shot?: Shot) {
  const [stage, frame] = [buildStage(log), frameOf(log, time)];
  const view = buildView(stage, frame, { chapter: log.fileCount, shot, width, height });
  return { view, callouts: layOutCallouts(stage, frame, view, CHAPTER_FILES) };
}

const calloutsOf = (...args: Parameters<typeof layOut>): PlacedCallout[] => layOut(...args).callouts;

/** Lists the callouts that are cut off, overlap, point out of the picture, or hide the API server's gate. */
function findProblems(log: ChapterLog, size: Size, time: number, shot?: Shot): string[] {
  const { view, callouts } = layOut(log, size, time, shot);
  const isInside = (x: number, y: number): boolean => x >= 0 && y >= 0 && x <= size[0] && y <= size[1];
  const [x, y] = onScreen(view.camera, signAt(4));
  const gate = { left: x, top: y, right: x, bottom: y };
  return callouts.flatMap(({ title, box, anchor }, index) =>
    [
      !(isInside(box.left, box.top) && isInside(box.right, box.bottom)) && 'is clipped',
      !isInside(...anchor) && 'points outside',
      callouts.slice(0, index).some((other) => overlap(box, other.box)) && 'overlaps',
      title === 'database' && overlap(box, gate) && 'covers the API server',
    ].flatMap((problem) => (problem ? `${shot} in ${size} at ${time}: ${title} ${problem}` : [])),
  );
}

const momentOf = (log: ChapterLog, words: string): number =>
  rowsOf(log).findIndex((row) => row.words === words) + 1;

/** Returns each callout's lines, by its title. */
const textsOf = (log: ChapterLog, size?: Size, time?: number, shot?: Shot): Record<string, string[]> =>
  Object.fromEntries(
    calloutsOf(log, size, time, shot).map(({ title, notes = [], rows = [] }) => [
      title,
      [...notes, ...rows.map(({ cells }) => cells.join(' '))],
    ]),
  );

const render = (log: ChapterLog, props: Partial<ChapterWorldProps> = {}): string =>
  renderToString(
    h(ChapterWorld, { log, chapter: 5, time: Infinity, edited: [], width: 720, height: 340, ...props }),
  );

test.each([0, 1, 2, 3, 4, 5])('with %i files, the picture only has the parts that exist', async (count) => {
  const html = render(await runChapter(count || 1, { without: count === 0 }));
  expect(gateSigns.filter((sign) => html.includes(sign))).toHaveLength(count >= 2 ? 2 : 0);
  expect(html.includes('data-tone="scheduler"')).toBe(count >= 3);
  expect(html.includes('data-tone="kubelet"')).toBe(count >= 4);
  expect(new Set(html.match(/(?<=data-file=")[^"]+/g))).toEqual(new Set(CHAPTER_FILES.slice(0, count)));
  expect(html.match(/data-node=/g)).toHaveLength(3);
});

test('file names are amber once edited, and are buttons if the page can open files', async () => {
  const log = await runChapter(2);
  for (const size of [...SIZES.filter((size) => size !== PHONE), [720, 270] as const])
    expect(textsOf(log, size)['admission.ts']).toEqual([]);
  expect(render(log)).not.toMatch(/<button|data-tone="reader"/);
  const html = render(log, { edited: ['run.ts'], onOpenFile: () => {} });
  expect(html.match(/Open [^"]+/g)).toEqual(['Open run.ts (edited)', 'Open admission.ts']);
  expect(html.match(/class="world-callout" data-tone="reader"/g)).toHaveLength(1);
});

test('a Pod travels on from the gate that mutated it, and is only listed once it arrives', async () => {
  const log = await runChapter(2);
  const stored = rowsOf(log).findIndex(({ event }) => event?.type === 'stored');
  const positionAt = (time: number): number =>
    frameOf(log, time).state.movers.find(({ key }) => key === 'write')?.at[0] ?? NaN;
  expect(positionAt(stored + 0.0001)).toBeCloseTo(positionAt(stored), 0);
  expect(positionAt(stored + 0.5)).toBeGreaterThan(positionAt(stored));
  expect(textsOf(log, LAPTOP, stored + 0.5).database).toEqual(['no Pods']);
  expect(textsOf(log, LAPTOP, stored + 1).database).toEqual(['nginx image: nginx team=web']);
  expect(textsOf(log).rejected).toEqual(['miner image: miner no team "nobody"']);
});

test('kubectl run plays for about nine seconds in chapter 5', async () => {
  const rows = (await runChapter(5)).commands[0]?.rows ?? [];
  expect(rows.reduce((sum, row) => sum + rowDurationMs(row), 0) / 1000).toBeCloseTo(9, 0);
});

describe('the stacks', () => {
  test.each([
    ['[10, 70, 25]', ['10', '70', '25'], [1, 7, 3]],
    ['[-30, -10, -20]', ['-30', '-10', '-20'], [0, 2, 1]],
    ['[1e12, 1 / 3, 5e11]', ['1e12', '0.3333', '5e11'], [7, 1, 4]],
    ['[0, 0, 0]', ['0', '0', '0'], [0, 0, 0]],
  ])('show the points %s that score returned', async (points, labels, bricks) => {
    const log = await runChapter(3, {
      edits: { 'scheduler.ts': [['10 * node.room', `${points}[node.name.at(-1) - 1]`]] },
    });
    expect(frameOf(log).state.scores.map((stack) => stack.bricks.length)).toEqual(bricks);
    expect(textsOf(log, PHONE)['scoreboard: points for redis']?.map((line) => line.split(' ')[1])).toEqual(
      labels,
    );
    for (const size of SIZES.filter((size) => size !== PHONE)) {
      const titles = calloutsOf(log, size)
        .toSorted((a, b) => a.box.left - b.box.left)
        .map(({ title }) => title);
      expect(titles.filter((title) => /^-?\d/.test(title))).toEqual(labels);
      expect(titles).toContain('scoreboard: points for redis');
    }
  });

  test('show the room that earned the points, and the room that’s left', async () => {
    expect(textsOf(await runChapter(3))).toMatchObject({
      'node-1': ['room: 4 → 3'],
      'node-2': ['room for 2', 'disk=ssd'],
    });
  });

  test('show a relabeled node’s new disk', async () => {
    const log = await runChapter(3, { commands: ['kubectl label node node-3 disk=ssd --overwrite'] });
    expect(textsOf(log)['node-3']).toEqual(['room for 3', 'disk=ssd']);
  });

  test('aren’t drawn until a Pod has been scored, as if filter throws', async () => {
    const log = await runChapter(3, { edits: { 'scheduler.ts': [['node.room > 0', 'node.no.such']] } });
    expect(textsOf(log)).not.toHaveProperty('node-1');
  });

  test('say so if filter rules out every node', async () => {
    const log = await runChapter(3, { edits: { 'scheduler.ts': [['node.room > 0', 'false']] } });
    expect(frameOf(log).state.scores.map(({ isRefused }) => isRefused)).toEqual([true, true, true]);
    expect(textsOf(log)).toHaveProperty('scoreboard: no node for redis');
  });
});

describe('a node shows its runtime, and the database shows what was stored', () => {
  test('the deleted blog stays on its node, unless sync.ts cleans up', async () => {
    const log = await runChapter(4);
    for (const size of SIZES) {
      expect(textsOf(log, size)['node-1']?.at(-1)).toMatch(/^blog (deleted, still here|left behind)$/);
      expect(textsOf(log, size).database?.join()).not.toContain('blog');
    }
    expect(textsOf(log, [770, 314])).toMatchObject({ 'node-2': [], 'sync.ts': ['in the kubelet'] });
    expect(render(log)).toContain('data-pod="blog"');
    expect(render(log)).toContain('a sandbox for the deleted Pod blog');
    expect(render(await runChapter(4, { warmUps: ['sync.ts'] }))).not.toContain('data-pod="blog"');
  });

  test('the tables of two busy nodes list all of their Pods', async () => {
    const log = await runChapter(4, { warmUps: ['scheduler.ts'] });
    for (const size of SIZES)
      expect(textsOf(log, size), `${size}`).toMatchObject({
        'node-1': ['nginx not started', expect.stringContaining('blog')],
        'node-2': ['redis not started'],
      });
  });

  test('a recreated Pod does not adopt the deleted Pod’s sandbox', async () => {
    const log = await runChapter(4, { commands: ['kubectl run blog --image nginx'] });
    expect(textsOf(log)['node-1']?.slice(2)).toEqual(['blog deleted, still here', 'blog not started']);
  });

  test('a crashed nginx is Running in the database until the kubelet reports it', async () => {
    const log = await runChapter(5, { commands: ['crash nginx'] });
    const exit = rowsOf(log).findIndex(({ event }) => event?.type === 'runtime' && event.action === 'exit');
    for (const size of SIZES) expect(textsOf(log, size, exit)['Welcome to nginx!']).toEqual(['from node-1']);
    expect(textsOf(log, LAPTOP, exit + 1)['node-1']).toContain('nginx exited');
    expect(textsOf(log, LAPTOP, exit + 1).database).toContain('nginx node-1 Running');
    expect(textsOf(log).database).toContain('nginx node-1 Error');
    expect(render(log)).not.toContain('Welcome');
  });
});

test.each([1, 2, 3, 4, 5])(
  'chapter %i’s callouts stay apart and in the picture as the cluster overflows',
  async (chapter) => {
    const commands = Array.from(
      { length: 10 },
      (_, index) => `kubectl run a-pod-with-a-very-long-name-${index} --image nginx`,
    );
    const log = await runChapter(chapter, {
      commands: [...commands, 'kubectl delete node node-3', 'curl nginx'],
    });
    const problems: string[] = [];
    for (const size of SIZES)
      for (let time = rowsOf(log).length; time >= 0; time -= 5) {
        const callouts = calloutsOf(log, size, time);
        const report = (problem: string): number => problems.push(`${size} at ${time}: ${problem}`);
        for (const title of ['database', CHAPTER_FILES[chapter - 1]])
          if (!callouts.some((callout) => callout.title === title)) report(`${title} is missing`);
        problems.push(...findProblems(log, size, time));
      }
    expect(problems).toEqual([]);
    expect(textsOf(log).database?.at(-1)).toMatch(/^and \d+ more$/);
    const html = render(log, { chapter });
    expect(html).toContain('a-pod-with-a-very-long-name-9');
    expect(html).not.toMatch(/NaN|undefined/);
  },
);

test.each([1, 2, 3, 4, 5])('chapter %i’s callouts are whole in every shot and moment', async (chapter) => {
  const shots: Shot[] = ['kubectl', 'admission', 'scheduler', 'whole', 'node of nginx', 'node of blog'];
  const problems: string[] = [];
  for (const warmUps of [[], CHAPTER_FILES]) {
    const log = await runChapter(chapter, { warmUps });
    for (let time = 0; time <= rowsOf(log).length; time++)
      // Outside a soak run, the sizes take turns.
      for (const size of SIZES.filter((_, index) => isSoak || index % 3 === time % 3))
        problems.push(...shots.flatMap((shot) => findProblems(log, size, time, shot)));
  }
  expect(problems).toEqual([]);
});

test.each(['node-1', 'node-2', 'node-3'])('each step of nginx’s trip to %s has its label', async (node) => {
  const log = await runChapter(5, {
    edits: { 'scheduler.ts': [['10 * node.room', `+(node.name === '${node}')`]] },
  });
  const steps: [words: string, shot: Shot, labels: Record<string, unknown>][] = [
    ['adds team=web', 'admission', { nginx: ['mutate adds team=web'] }],
    ['scheduler sees nginx', 'scheduler', { 'a copy of nginx': [] }],
    [`nginx → ${node}`, 'scheduler', { [`nginx → ${node}`]: expect.any(Array) }],
    [`${node} sees nginx`, 'whole', { 'a copy of nginx': [] }],
    ['sandbox for nginx', 'node of nginx', { 'nginx’s sandbox': [`10.244.${node.at(-1)}.2`], runtime: [] }],
    ['pulls image nginx', 'node of nginx', { image: ['nginx'], [`${node}’s kubelet`]: [] }],
    ['container for nginx', 'node of nginx', { 'nginx’s container': ['not started'], image: ['nginx'] }],
    ['starts nginx', 'node of nginx', { 'nginx’s container': ['running'] }],
    ['reports Running', 'whole', { [`${node} reports`]: ['Running'], [node]: ['nginx running'] }],
  ];
  for (const size of SIZES) {
    expect(textsOf(log, size, 0, 'kubectl').Pod).toEqual(['name: nginx', 'image: nginx']);
    for (const [words, shot, labels] of steps)
      expect(textsOf(log, size, momentOf(log, words), shot), `${words} in ${size}`).toMatchObject(labels);
  }
  const binding = textsOf(log, LAPTOP, momentOf(log, `nginx → ${node}`), 'scheduler');
  expect(binding[`nginx → ${node}`]).toEqual(['to the API server']);
  const file = calloutsOf(log).find(({ title }) => title === 'report.ts');
  expect(file?.at[0]).toBe(buildStage(log).plots.get(node)?.kubelet.at[0]);
});

test('a stopped kubelet loses its pipe, and its containers keep running', async () => {
  const countPipes = (log: ChapterLog): number => render(log).split('stroke-width="14.5"').length - 1;
  const log = await runChapter(5, { commands: ['stop kubelet node-1'] });
  expect(countPipes(log)).toBe(countPipes(await runChapter(5)) - 1);
  expect(textsOf(log)).toMatchObject({ stopped: [], 'node-1': ['nginx running', 'redis running'] });
  expect(render(log)).toContain('node-1’s kubelet is stopped.');
});

test('each kubelet that a command starts is labeled', async () => {
  const log = await runChapter(5, { commands: ['stop kubelet', 'start kubelet'] });
  expect(calloutsOf(log).filter(({ title }) => title === 'started')).toHaveLength(3);
});

test.each([3, 4])('chapter %i labels cordoned and tainted nodes', async (chapter) => {
  const commands = ['kubectl cordon node-1', 'kubectl taint node node-2 a=b:NoSchedule'];
  const texts = textsOf(await runChapter(chapter, { commands }));
  expect([texts['node-1']?.[0], texts['node-2']?.[0]]).toEqual(['cordoned', 'tainted']);
});

test('six rejected Pods are all listed, with their whole images', async () => {
  const commands = [...'abcde'].map(
    (name) => `kubectl run ${name} --image docker.io/library/miner -l team=x`,
  );
  const { rejected } = textsOf(await runChapter(2, { commands }), [770, 314]);
  expect(rejected?.slice(1)).toEqual(
    [...'abcde'].map((name) => `${name} image: docker.io/library/miner no team "x"`),
  );
});

test('curl’s trail and answer are gone after another command, or with hidesEvent', async () => {
  const log = await runChapter(5);
  const later = await runChapter(5, { commands: ['kubectl get pods'] });
  for (const sign of ['Welcome', 'stroke-dasharray=".1 16"']) {
    expect(render(log)).toContain(sign);
    expect(render(log, { hidesEvent: true })).not.toContain(sign);
    expect(render(later)).not.toContain(sign);
  }
});

test.each([1, 2, 3, 4, 5])(
  'chapter %i’s whole shot has every building, and names its parts',
  async (chapter) => {
    const log = await runChapter(chapter);
    const { plots, scheduler } = buildStage(log);
    const corners = [...plots.values()].flatMap(({ at, width, depth }) => blockCorners(at, width, depth));
    const names = [...plots.keys(), ...CHAPTER_FILES.slice(0, chapter), 'API server', 'database'];
    for (const size of SIZES) {
      const { camera } = layOut(log, size, Infinity, 'whole').view;
      const outside = [...corners, shifted(DISK, 0, 0, 70), scheduler?.roof ?? DISK]
        .map((point) => onScreen(camera, point))
        .filter(([x, y]) => x < 0 || y < 0 || x > size[0] || y > size[1]);
      expect(outside, `${size}`).toEqual([]);
    }
    for (let time = 0; time <= rowsOf(log).length; time++)
      expect(Object.keys(textsOf(log, LAPTOP, time, 'whole'))).toEqual(expect.arrayContaining(names));
  },
);

describe('a close-up labels the event that it rests on', () => {
  const NODE: Shot = 'node of nginx';
  const CRASH: ChapterChanges = { warmUps: ['report.ts'], commands: ['crash nginx'] };
  const inSync = (text: string, replacement: string): ChapterChanges => ({
    edits: { 'sync.ts': [[text, replacement]] },
  });
  const NO_SANDBOX = inSync('runtime.runSandbox(pod)', '{}');
  const BINDS_TWICE: ChapterChanges = {
    edits: {
      'scheduler.ts': [['await api.bind(pod, node)', 'for (const _ of "12") await api.bind(pod, node)']],
    },
  };
  const RENAMES: ChapterChanges = {
    edits: { 'admission.ts': [['// This is a default', 'pod.metadata.name += "-x"; //']] },
  };
  test.each<[words: string, chapter: number, changes: ChapterChanges, shot: Shot, label: RegExp]>([
    ['removes blog', 4, { warmUps: ['sync.ts'] }, 'node of blog', /blog is gone/],
    ['nginx has no sandbox', 4, NO_SANDBOX, NODE, /the runtime refuses nginx has no sandbox/],
    ['no address', 4, NO_SANDBOX, NODE, /no address stored for nginx.*no sandbox for nginx/],
    ['nginx exits', 5, CRASH, NODE, /nginx’s container exited/],
    ['reports Error', 5, CRASH, NODE, /reports nginx phase: Running reason: Error podIP: 10.244.1.2/],
    ['starts nginx', 5, CRASH, NODE, /nginx’s container running, 1 restart/],
    ['node-1 answers', 5, {}, NODE, /Welcome to nginx! from node-1/],
    ["rejects redis's binding", 3, BINDS_TWICE, 'scheduler', /points for redis.*rejects redis's binding/],
    ['stores nginx-x', 2, RENAMES, 'admission', /database nginx-x .*team=web/],
  ])('%s', async (words, chapter, changes, shot, label) => {
    const log = await runChapter(chapter, changes);
    const moment = rowsOf(log).findLastIndex((row) => row.words === words) + 1;
    for (const size of SIZES)
      expect(
        Object.entries(textsOf(log, size, moment, shot))
          .flat(2)
          .join(' '),
        `${size}`,
      ).toMatch(label);
  });
});

test('a removed Pod’s label is at its place, and the other Pods stay in theirs', async () => {
  const log = await runChapter(4, { warmUps: ['sync.ts'], commands: ['kubectl delete pod nginx'] });
  const placesAt = (time: number): unknown =>
    frameOf(log, time).state.nodes['node-1']?.pods.map(({ id, place }) => `${id} ${place}`);
  expect(placesAt(momentOf(log, 'removes blog'))).toEqual(['nginx 0', 'redis 1']);
  expect(placesAt(Infinity)).toEqual(['redis 1']);
  expect(frameOf(log).facts.nodes[0]?.removed).toMatchObject([{ pod: 'nginx', place: 0 }, { pod: 'blog' }]);
  expect(textsOf(log, LAPTOP, Infinity, 'node of nginx')).toHaveProperty('nginx is gone');
});

test('the node of a Pod is one that has its sandbox, even if the Pod is bound to another', async () => {
  const log = await runChapter(4, { edits: { 'sync.ts': [['spec.nodeName=', 'spec.nodeName!=']] } });
  const followedAt = (time: number): unknown => layOut(log, LAPTOP, time, 'node of nginx').view.followed.node;
  expect(followedAt(momentOf(log, 'node-2: sandbox for nginx'))).toBe('node-2');
  const selfish = await runChapter(4, {
    edits: { 'sync.ts': [['const mine =', 'node = node === "node-3" ? "node-1" : "none"; const mine =']] },
  });
  expect(textsOf(selfish).database?.[0]).toContain('nginx node-1');
  expect(layOut(selfish, LAPTOP, Infinity, 'node of nginx').view.followed.node).toBe('node-3');
});

test('without a scheduler, the database shows a nodeName that run.ts has set', async () => {
  const log = await runChapter(1, { edits: { 'run.ts': [['spec: {', 'spec: { nodeName: "node-2",']] } });
  for (const size of SIZES)
    for (const shot of ['whole', 'kubectl', 'admission'] as const)
      expect(textsOf(log, size, Infinity, shot).database?.[0], `${shot} in ${size}`).toContain('node-2');
});

test('a rejected edit isn’t listed as a rejected Pod, and chapter 1 mentions no teams', async () => {
  const edited = await runChapter(2, { commands: ['kubectl label pod nginx team=x --overwrite'] });
  expect(textsOf(edited).rejected?.at(-1)).toMatch(/^edit of nginx /);
  const log = await runChapter(1, { commands: ['kubectl run blog --image nginx'] });
  const texts = [
    calloutsOf(log, LAPTOP, Infinity, 'admission'),
    describePicture(buildStage(log), frameOf(log)),
  ];
  expect(JSON.stringify(texts)).toMatch(/^(?!.*team).*blog/);
});

test('the database has no table if the record has its only Pod, or the Pod that’s being scheduled', async () => {
  const log = await runChapter(3);
  const countRows = (time: number, recordedPod: string, shot: Shot = 'whole'): number | undefined => {
    const [stage, frame] = [buildStage(log), frameOf(log, time)];
    const callouts = layOutCallouts(stage, frame, layOut(log, LAPTOP, time, shot).view, [], recordedPod);
    return callouts.find(({ title }) => title === 'database')?.rows?.length;
  };
  const stored = momentOf(log, 'stores nginx');
  expect([countRows(stored, 'nginx'), countRows(stored, 'redis'), countRows(Infinity, 'nginx')]).toEqual([
    0, 1, 2,
  ]);
  expect(countRows(Infinity, 'redis', 'scheduler')).toBe(0);
});

test('a callout breaks no word, and marks what it cuts', async () => {
  const edit = 'pod.spec.containers[0].image = "registry.corp.example/library/nginx"; //';
  const log = await runChapter(2, { edits: { 'admission.ts': [['// This is a default', edit]] } });
  const mutated = rowsOf(log).findIndex(({ event }) => event?.type === 'mutated') + 1;
  expect(textsOf(log, LAPTOP, mutated).nginx).toContain('image=registry.corp.example/l…');
});

test('a resting picture has the cluster at the end of the run, and the scoreboard of its event', async () => {
  const log = await runChapter(3);
  const { facts } = buildChapterFrame(
    buildStage(log),
    momentOf(log, 'nginx → node-1'),
    [],
    false,
    rowsOf(log).length,
  );
  expect([facts.pods.length, facts.scoring?.pod]).toEqual([2, 'nginx']);
});

test('an overfull node’s extra Pod has no place', () => {
  const pods = ['a', 'b', 'c'].map((name) => ({ name, team: 'web', isLeftBehind: name === 'a' }));
  const nodes = [{ name: 'node-2', disk: 'ssd', size: 2, room: 0, pods }];
  const extra = layOutPlaces({ nodes, waiting: [] }, ...LAPTOP).pods.filter(({ isExtra }) => isExtra);
  expect(extra.map(({ pod }) => pod.name)).toEqual(['c']);
});
