// @module-tag slow
import { expect, test } from 'vitest';
import {
  formatMinutesAndSeconds,
  lastSnapshotOf,
} from '../../../../src/browser/pictures/close-ups/steps/node-dies/facts.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/node-dies.tsx';
import { draw, play, programOf, runText } from './play.ts';

test('a dead node’s Pod shows as Running until it’s evicted, and is then replaced', async () => {
  const { facts, at } = await play(closeUp);
  const story = facts.snapshots.map(({ name, at, nodes: [{ isReady, isTainted, pods, running }] }) => [
    `${name} ${formatMinutesAndSeconds(at)}`,
    isReady,
    isTainted,
    pods[0]?.status,
    running.length,
  ]);
  expect(story).toEqual([
    ['Before 0:00', true, false, 'Running', 1],
    ['Failure 0:20', true, false, 'Running', 0],
    ['Taint 0:55', false, true, 'Running', 0],
    ['Wait 3:25', false, true, 'Running', 0],
    ['Evict 5:55', false, true, 'Terminating', 0],
    ['Replace 6:00', false, true, 'Terminating', 0],
  ]);
  expect(lastSnapshotOf(facts).nodes[1]).toMatchObject({
    pods: [{ status: 'Running' }, { status: 'Running' }],
    running: [2, 3],
  });
  expect(at('Wait').text).toMatch(/unnoticed 0:55 tolerated 2:30 3:25 node-1 NotReady 1 Running taint/);
});

test('a run that ends at the repair says so in its caption and its hint', async () => {
  const edit = (program: string): string => program.replace("'6m');", "'2m');\nawait cluster.setFaults([]);");
  expect(await play(closeUp, edit)).toMatchObject({
    isGoalMet: false,
    caption: 'node-1 is repaired, but the run ends before it’s Ready again.',
    hint: 'The run ends before the node and its Pod are back. Sleep for 40 seconds after the repair.',
  });
});

test.each([
  ['power', 2, undefined],
  ['network', 3, 'Three run for good. Who could stop one?'],
  ['kubelet', 3, 'Three run for good. Who could stop one?'],
])(
  'after a node’s %s fails and its Pod is evicted, %i Pods are really running',
  async (failure, running, hint) => {
    const drawn = await play(closeUp, { failure }, 1);
    expect(lastSnapshotOf(drawn.facts).running).toBe(running);
    expect(drawn).toMatchObject({ hint, isGoalMet: false });
  },
);

test.each(['power', 'network', 'kubelet'])(
  'a node whose %s is back in time keeps its Pod',
  async (failure) => {
    const { facts, caption } = await play(closeUp, { failure, downSeconds: 240, isRepaired: true });
    expect(caption).toBe('node-1 is back before the toleration ends, and keeps its Pod.');
    expect(lastSnapshotOf(facts).nodes[0]).toMatchObject({
      isReady: true,
      pods: [{ number: 1, status: 'Running' }],
      running: [1],
    });
  },
);

test('both halves of the picture show a count for the Pods that they have no room to draw', async () => {
  const { text } = await play(closeUp, (program) => program.replace('--replicas 2', '--replicas 5'));
  expect(text.match(/\+3/g)).toHaveLength(2);
});

test('if the control plane’s machine dies, the picture ends there, because no controller can react', async () => {
  const { stops, caption, text } = await play(closeUp, (program) =>
    program.replace("'node-1'", "'control-plane'"),
  );
  expect(stops).toEqual(['Before', 'Failure']);
  expect(caption).toContain('The API server stops with its machine.');
  expect(text).toContain('What kubectl last showed');
});

test.each(['control-plane', 'kube-apiserver'])(
  'kubectl shows nothing new about node-1 while %s is off',
  async (component) => {
    const { at } = await play(closeUp, (program) =>
      program.replace(
        "await cluster.sleep('6m');",
        `await cluster.stop('${component}'); await cluster.sleep('30s'); await cluster.start('${component}'); $&`,
      ),
    );
    expect(at('Failure').text).toContain('What kubectl last showed');
    expect(at('Failure').caption).toBe('The API server is off, so its record of node-1 can’t change.');
    for (const stop of ['Before', 'Taint']) expect(at(stop).text).toContain('What kubectl shows');
  },
);

test.each([
  [
    'taint node node-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute',
    'The out-of-service taint removes the old Pod',
    [],
  ],
  ['delete node node-1', 'Deleting the Node removes the old Pod', []],
  ['delete pods --field-selector spec.nodeName=node-1 --force', 'Your command removes the old Pod', []],
  [
    'taint node node-1 broken:NoExecute',
    'The broken taint gets the Pod replaced after 1:00.',
    ['Terminating'],
  ],
])(
  'after kubectl %s, the picture shows the early eviction and its cause',
  async (command, cause, statuses) => {
    const { facts, caption, at } = await play(closeUp, (program) =>
      program.replace(
        "sleep('6m');",
        `sleep('1m'); await cluster.kubectl('${command}'); await cluster.sleep('2m');`,
      ),
    );
    expect(caption).toContain(cause);
    expect(at('Evict').caption).toContain('before its time is up');
    expect(lastSnapshotOf(facts).nodes[0].pods.map(({ status }) => status)).toEqual(statuses);
  },
);

test('scaling the Deployment after the Pod was replaced gets its own final caption', async () => {
  const { caption, at } = await play(closeUp, (program) =>
    program.replace(
      "sleep('6m');",
      "sleep('7m'); await cluster.kubectl('scale deployment web --replicas 4'); await cluster.sleep('10s');",
    ),
  );
  expect(at('Evict').caption).toBe('Time’s up, so a controller deletes the Pod.');
  expect(caption).toBe('The run ends with 4 Pods really running. node-1 is NotReady.');
});

test.each([
  ['kube-controller-manager', '1s', 'nothing marks node-1 NotReady'],
  ['kube-controller-manager', '70s', 'nothing evicts the Pods on node-1'],
  ['registry', '1s', 'but its status is'],
])('if %s stops %s after the node, the last caption says “%s”', async (component, delay, words) => {
  const { caption } = await play(closeUp, (program) =>
    program.replace(
      /await cluster.setFaults.*/,
      `$& await cluster.sleep('${delay}'); await cluster.stop('${component}');`,
    ),
  );
  expect(caption).toContain(words);
});

test('the picture follows the evicted Pod, even if an older Pod tolerates the taint forever', async () => {
  const overrides = JSON.stringify({ spec: { nodeName: 'node-1', tolerations: [{ operator: 'Exists' }] } });
  const command = JSON.stringify(`run agent --image nginx --overrides '${overrides}'`);
  const { facts, stops } = await play(closeUp, (program) =>
    program
      .replace(/new Cluster.*/, `$& await cluster.kubectl(${command});`)
      .replace('--replicas 2', '--replicas 4'),
  );
  expect(facts.tolerationSeconds).toBe(300);
  expect(stops).toContain('Replace');
});

test('after a typo in the fault, the picture shows the healthy cluster', async () => {
  const run = await runText(programOf(closeUp).replace("'node-1'", "'node1'"));
  const { text, caption, hint } = draw(closeUp, run);
  expect(text).toContain('node-1 Ready 1 Running');
  expect(caption).toBe('No node fails in this run, so the heartbeats go on.');
  expect(hint).toBeUndefined();
});
