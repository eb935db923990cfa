// @module-tag slow
import { expect, test } from 'vitest';
import { failedRequestCount } from '../../../../src/browser/pictures/close-ups/steps/first-request/facts.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/first-request.tsx';
import { codeSolution } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { draw, play, runText } from './play.ts';

test('the default run has the address and request counts that the step’s text quotes', async () => {
  const { facts } = await play(closeUp);
  expect(facts).toMatchObject({ clusterIP: '10.97.19.125', node: 'node-1', askedFor: 'web' });
  const received = facts.backends.map(({ name, address, isInRules }) => [
    name,
    isInRules,
    facts.requests.filter((request) => request.address === address && request.isAnswered).length,
  ]);
  expect(received).toEqual([
    ['web-1', true, 3],
    ['web-2', true, 3],
    ['web-3', true, 6],
  ]);
});

test('the picture draws kube-proxy’s rules, and then rewrites the packet’s cluster IP to a Pod’s IP', async () => {
  const { at, facts, stops } = await play(closeUp);
  expect(stops).toEqual(['Service', 'List', 'Rules', 'DNS', 'Rewrite', 'Deliver', 'Repeat']);
  const count = (stop: string, address = ''): number => at(stop).text.split(address).length - 1;
  expect([count('Rules', facts.clusterIP), count('DNS', facts.clusterIP)]).toEqual([2, 3]);
  expect(at('List').text).not.toContain('kube-proxy');
  expect(at('Repeat').text.match(/×\d+/g)).toEqual(['×3', '×3', '×6']);
  expect(count('Rewrite', facts.requests[0]?.address)).toBe(count('Rules', facts.requests[0]?.address) + 1);
});

test('an unready Pod gets no kube-proxy rule, and the reader gets a hint', async () => {
  const { facts, hint, text } = await play(closeUp, { web2Sleeps: true }, 1);
  expect(facts.backends.map(({ isInRules }) => isInRules)).toEqual([true, false, true]);
  expect(text.match(/\d+%/g)).toEqual(['50%', '50%']);
  expect(hint).toBe('That Pod got no rule. Who noticed it?');
});

test.each([
  [{ web2Sleeps: true }, 12, '2 Pods share the 12 requests.'],
  [{ web1Sleeps: true, web2Sleeps: true, web3Sleeps: true }, 0, 'own node refuses'],
  [{ web1Sleeps: true, web2Sleeps: true, web3Sleeps: true, hasProbe: false }, 0, '12 of 12 requests fail'],
  [{ port: 8080 }, 0, 'No rule matches port 8080'],
])(
  'with %j, %i of 12 requests are answered, which misses the second goal',
  async (settings, answered, expected) => {
    const { facts, caption, isGoalMet } = await play(closeUp, settings, 1);
    expect(facts.requests).toHaveLength(12);
    expect(failedRequestCount(facts)).toBe(12 - answered);
    expect(caption).toContain(expected);
    expect(isGoalMet).toBe(false);
  },
);

test('requests sent before kube-proxy’s rules last changed aren’t drawn', async () => {
  const relabel = "await cluster.kubectl('label pod web-3 app-'); await cluster.sleep('2s');\n";
  expect((await play(closeUp, codeSolution({}, [/(?=for \(const pod)/, relabel]))).facts).toMatchObject({
    backends: [{ isInRules: true }, { isInRules: true }],
    requests: [],
  });
});

test('a Service with five Pods and no client is drawn with “+2” for the extra Pods, and no requests', async () => {
  const run = await runText(`import { Cluster } from '#engine';
    const cluster = new Cluster();
    await cluster.kubectl('create deployment shop --image nginx --replicas 5');
    await cluster.kubectl('expose deployment shop --port 80');
    await cluster.sleep('5s');`);
  const { at, stops, text } = draw(closeUp, run);
  expect(stops).toEqual(['Service', 'List', 'Rules']);
  expect(at('Service').caption).toBe('No client has used shop yet.');
  expect(at('List').caption).toContain('5 of 5 are ready');
  expect(text).toContain('+2');
});

const withServiceField =
  (field: string) =>
  (program: string): string =>
    program.replace('  clusterIP:', `  ${field}\n$&`);
const withLocalPolicy = withServiceField('internalTrafficPolicy: Local');

test('a Local traffic policy without a local Pod is drawn as one rule that drops requests', async () => {
  const { text, caption } = await play(closeUp, withLocalPolicy);
  expect(text).toContain('drop: no local endpoints');
  expect(text).not.toContain('%');
  expect(caption).toContain('times out');
});

test('a Local traffic policy only has a rule for the Pod on the client’s node', async () => {
  const { text, caption } = await play(closeUp, (program) =>
    withLocalPolicy(program).replace('nodeName: node-2', 'nodeName: node-1'),
  );
  expect(text.match(/\d+%/g)).toEqual(['100%']);
  expect(caption).toContain('only allows Pods on node-1');
});

test.for<[string, (program: string) => string]>([
  ['Session affinity keeps', withServiceField('sessionAffinity: ClientIP')],
  ['The rules are for UDP', (program) => program.replace('- port: 80', '- { port: 80, protocol: UDP }')],
  [
    'can’t show the requests',
    (program) => program.replace('for (const pod', "await cluster.kubectl('delete pod web-1');\n$&"),
  ],
])('the last caption names an unusual cause: %s', async ([cause, edit]) => {
  expect((await play(closeUp, edit)).caption).toContain(cause);
});

test('with publishNotReadyAddresses, the caption doesn’t claim that the Pods are ready', async () => {
  const { at } = await play(closeUp, withServiceField('publishNotReadyAddresses: true'));
  expect(at('List').caption).toContain('whatever their probes say');
});

test('the last caption names the traffic distribution that keeps requests on the client’s node', async () => {
  const { caption } = await play(closeUp, (program) =>
    withServiceField('trafficDistribution: PreferSameNode')(program).replace(
      'nodeName: node-2',
      'nodeName: node-1',
    ),
  );
  expect(caption).toBe(
    'One Pod answers the 12 requests. With PreferSameNode, the rules only use nearby Pods.',
  );
});

test.each([
  ['app: shop', 'app=shop'],
  ['team: web', 'no app label'],
])('a Pod that’s relabeled to %s stays in the picture, outside the Service', async (label, mismatch) => {
  const { facts, text, at } = await play(closeUp, (card) =>
    card.replace(/(?<=web-2\n {2}labels: \{)app: web/, label),
  );
  expect(facts.backends.map(({ name }) => name)).toEqual(['web-1', 'web-3']);
  expect(text).toContain(`web-2 ${mismatch}`);
  expect(at('List').caption).toBe('web-2 is running, but doesn’t match app=web, so it isn’t on the list.');
});
