import { preferring } from '@one-pod/simulator/internal/tests/scheduler/preferring.ts';
import { describe, expect, test } from 'vitest';
import { AnswerView } from '../../../src/browser/pages/why/answer-view.tsx';
import { exampleCluster } from '../../../src/browser/pages/why/example.ts';
import { Session } from '../../../src/browser/pages/why/session.ts';
import { Analysis } from '../../../src/explain/why/analysis.ts';
import { formatAnswer, toPlainText } from '../../../src/explain/why/answer-text.ts';
import { renderHtml } from '../../../src/generator/stills/render-html.ts';
import { explain, node, pod, readExport, withSchedulerMessage, yamlOf } from './objects.ts';
import { configurationOf } from './recorded-cases.ts';

const suggestionsFor = async (...objects: object[]) =>
  (await explain(objects)).suggestions?.map(({ text }) => toPlainText(text));
const answerTextFor = async (...objects: object[]) =>
  formatAnswer(await explain(objects), '/').replace(/\s+/g, ' ');
const ownedBy = (kind: string) => ({
  ownerReferences: [{ apiVersion: 'apps/v1', kind, name: 'web-7d9c', uid: '1', controller: true }],
});
const tainted = (name: string, key: string) => node(name, {}, { taints: [{ key, effect: 'NoSchedule' }] });
const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }];
const NO_CPU = '0/1 nodes are available: 1 Insufficient cpu.';

test('the example cluster gets the same answer from two concurrent calls', async () => {
  const analysis = new Analysis(exampleCluster());
  const ask = () => analysis.explain({ namespace: 'shop', name: 'checkout-7d9c' });
  const [first, second] = await Promise.all([ask(), ask()]);
  expect(second).toEqual(first);
  expect(formatAnswer(first, '/')).toBe(`None of your 12 nodes can run checkout-7d9c.

9 nodes  lack the label tier=premium
           node-a1, node-a2, node-a3 and 6 more
3 nodes  have the label, but not enough CPU
           node-p1: 1.2 free, 2 needed
           node-p2: 0.7 free, 2 needed
           node-p3: 0.5 free, 2 needed

What would help
  Ask for 1.2 CPUs instead of 2  → runs on node-p1
  Move batch-17 off node-p2      → runs on node-p2
  Drop the node selector         → runs on one of 7 nodes

To change the Pod, delete it and create it again from an edited manifest.

Step 13 explains how the scheduler rules out nodes: /3-handoff/filter/`);
});

describe('suggestions', () => {
  test('correcting a typo in the node selector is suggested first', async () => {
    expect(
      await suggestionsFor(node('a', { disk: 'ssd' }), pod('web', { nodeSelector: { disk: 'sdd' } })),
    ).toEqual(['Change disk=sdd to disk=ssd in the node selector', 'Drop the node selector']);
  });

  test('fixes are combined if one is not enough', async () => {
    expect(await suggestionsFor(node('a', {}, { unschedulable: true }), pod('web', {}, '5'))).toEqual([
      'Uncordon a, and ask for 4 CPUs instead of 5',
    ]);
  });

  test('a new node is suggested if no small change helps', async () => {
    expect(await suggestionsFor(node('a'), pod('web', { nodeSelector: { tier: 'big' } }, '64'))).toEqual([
      'Add a node with the label tier=big, and with room for 64 CPUs',
    ]);
  });

  test("moving a DaemonSet's Pod or another replica is never suggested", async () => {
    for (const [otherMetadata, webMetadata] of [
      [ownedBy('DaemonSet'), {}],
      [ownedBy('ReplicaSet'), ownedBy('ReplicaSet')],
    ])
      expect(
        await suggestionsFor(
          node('a'),
          pod('other', { nodeName: 'a' }, '4', otherMetadata),
          pod('web', {}, '1', webMetadata),
        ),
      ).toEqual(['Add a node with room for 1 CPU']);
  });

  test("for a Deployment's Pod, the answer says to edit the Deployment", async () => {
    const metadata = { ...ownedBy('ReplicaSet'), labels: { 'pod-template-hash': '7d9c' } };
    expect(await answerTextFor(node('a'), pod('web', {}, '5', metadata))).toContain(
      'edit the Deployment web.',
    );
  });

  test('a suggestion to move another Pod lists its drawbacks', async () => {
    const budget = { kind: 'PodDisruptionBudget', metadata: { name: 'all' }, spec: { selector: {} } };
    const { suggestions } = await explain([node('a'), pod('db', { nodeName: 'a' }, '4'), pod('web'), budget]);
    expect(suggestions?.[0]?.caveat).toBe(
      "The PodDisruptionBudget `all` doesn't allow that right now. That would leave `db` without a node.",
    );
  });

  test('for a disk-pressure taint, the suggestion is to fix the node instead of tolerating the taint', async () => {
    expect(await suggestionsFor(tainted('a', 'node.kubernetes.io/disk-pressure'), pod('web'))).toEqual([
      'Fix a, which is low on disk space',
    ]);
  });

  test('removing a scheduling gate or an unknown scheduler comes before other fixes', async () => {
    expect(
      await suggestionsFor(node('a'), pod('web', { schedulingGates: [{ name: 'quota' }] }, '5')),
    ).toEqual(['Remove the scheduling gate quota, and ask for 4 CPUs instead of 5']);
    expect(await suggestionsFor(node('a'), pod('web', { schedulerName: 'batch' }))).toEqual([
      'Use the default scheduler',
    ]);
  });
});

test("finished Pods don't take up room", async () => {
  const done = { ...pod('job', { nodeName: 'a' }, '4'), status: { phase: 'Succeeded' } };
  expect(await answerTextFor(node('a'), done, pod('web'))).toContain(
    "web fits on a, but hasn't been scheduled.",
  );
});

test('nodes with many different taints are grouped in one row, and waiting replicas are listed once', async () => {
  const names = [...'abcdefgh'];
  const objects = names.flatMap((name) => [tainted(name, name), pod(name, {}, '1', ownedBy('ReplicaSet'))]);
  expect((await explain(objects)).rows).toMatchObject([{ count: 8 }]);
  expect(new Analysis(await readExport(yamlOf(objects))).listWaitingPods()).toEqual([
    { name: 'a', namespace: 'default', alike: 7 },
  ]);
});

describe('partial exports', () => {
  test("a single Pod is explained from its scheduler's message, even an older one", async () => {
    const message =
      '0/3 nodes are available: 1 node(s) had untolerated taint {example.com/gpu: yes}, 2 Insufficient memory. preemption: 0/3 nodes are available: 3 No victims.';
    const text = await answerTextFor(withSchedulerMessage(pod('web'), message));
    expect(text).toContain(
      "1 node has the taint example.com/gpu=yes, which the Pod doesn't tolerate 2 nodes don't have enough memory",
    );
    expect(text).toContain('kubectl get nodes,pods,');
    expect(
      (await explain(`Warning  FailedScheduling  3m  default-scheduler  ${message}`)).rows,
    ).toMatchObject([{ count: 1 }, { count: 2 }]);
  });

  test("a PersistentVolumeClaim that's missing from the export isn't blamed", async () => {
    const text = await answerTextFor(node('a'), withSchedulerMessage(pod('web', { volumes }, '5'), NO_CPU));
    expect(text).toContain('a: 4 free, 5 needed');
    expect(text).toContain('kubectl get pvc,pv,');
    expect(await answerTextFor(node('a'), withSchedulerMessage(pod('web', { volumes }), ''))).toContain(
      "doesn't show why",
    );
  });

  test("nodes that were exported without their Pods aren't treated as empty", async () => {
    const text = await answerTextFor(node('a'), withSchedulerMessage(pod('web'), NO_CPU));
    expect(text).toContain("1 node doesn't have enough CPU");
    expect(text).toContain('kubectl get pods -A');
  });

  test('a Session merges a partial export into the loaded cluster, and replaces it for a full export', async () => {
    const session = new Session(() => {});
    const add = (...objects: object[]) => session.read([new File([yamlOf(objects)], 'file')]);
    session.example();
    expect(await add(pod('web'))).toMatchObject({ nodes: 0, pods: 1 });
    expect(await add(node('a'), node('b'))).toMatchObject({ nodes: 2, pods: 1 });
    expect(await add(node('c'), pod('db'))).toMatchObject({ nodes: 1, pods: 1 });
    await expect(session.read([{ name: 'huge', size: 501e6 } as File])).rejects.toThrow('up to 500 MB');
  });
});

describe('limits', () => {
  test('the answer mentions a conflicting scheduler message and an autoscaler’s scale-up', async () => {
    const event = {
      kind: 'Event',
      metadata: { name: 'e' },
      involvedObject: { kind: 'Pod', name: 'web' },
      reason: 'TriggeredScaleUp',
    };
    const text = await answerTextFor(tainted('a', 'gpu'), withSchedulerMessage(pod('web'), NO_CPU), event);
    expect(text).toContain('last message says something else');
    expect(text).toContain('An autoscaler is adding a node');
  });

  test("a scheduler configuration's profile is used, without its extenders and unknown plugins", async () => {
    const plugins = {
      filter: { disabled: [{ name: 'TaintToleration' }], enabled: [{ name: 'Coscheduling' }] },
    };
    const configuration = {
      ...configurationOf({ schedulerName: 'batch', plugins }),
      extenders: [{ urlPrefix: 'http://extender.invalid', filterVerb: 'filter' }],
    };
    const text = await answerTextFor(
      tainted('a', 'gpu'),
      pod('web', { schedulerName: 'batch' }),
      configuration,
    );
    expect(text).toMatch(/web fits on a.*asks an extender.*leaves out the plugin Coscheduling/);
  });
});

test("names from the file can't inject HTML, terminal escapes or shell commands", async () => {
  const name = '<img src=x>$(reboot)\u001b[2J';
  const answer = await explain([tainted(name, name), withSchedulerMessage(pod(name), name)]);
  expect(renderHtml(AnswerView, { answer, book: '/' })).not.toContain('<img');
  expect(formatAnswer(answer, '/')).not.toContain('\u001b');
  expect(answer.doubts?.[0]?.command).toBe('kubectl describe pod NAME -n default');
});

describe('a preferred node affinity that the scheduler can’t parse', () => {
  const web = pod('web', preferring('Gt', '16Gi'));
  const quote = `running PreScore plugin "NodeAffinity": [0].matchExpressions[0].values[0]: Invalid value: "16Gi": for 'Gt', 'Lt' operators, the value must be an integer`;

  test.for([
    ['an export', yamlOf([node('a'), node('b'), withSchedulerMessage(web, quote)])],
    ['a manifest', yamlOf([node('a'), node('b'), web])],
    ['the message alone', quote],
  ] as const)('is found in %s', async ([, text]) => {
    expect(await explain(text)).toMatchObject({ kind: 'invalid preference', step: 14, notes: [{ quote }] });
  });

  test('does no harm if only one node fits', async () => {
    expect((await explain([node('a'), web])).kind).toBe('fits');
  });

  test('is mentioned next to the fix of another problem', async () => {
    const { suggestions } = await explain([tainted('a', 'gpu'), tainted('b', 'gpu'), web]);
    expect(suggestions?.[0]?.caveat).toContain('preferred node affinity');
  });
});
