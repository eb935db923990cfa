/** Tests the results of typical search queries. Uses the built index in Node.js, without a browser. */
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { steps } from '@one-pod/simulator/trace/steps.ts';
import { expect, test } from '@playwright/test';
import { type Pagefind, searchIndex } from '../../src/browser/widgets/search/index-reader.ts';

// The tests share one worker, so the index is only loaded once.
test.describe.configure({ mode: 'default' });

const SCORES_AT_WORK = '/3-handoff/score/#scores-at-work-replicas-that-share-a-node-and-preferred-affinity';
const WEBHOOKS_AT_WORK =
  '/2-gate/mutating-admission/#webhooks-at-work-their-order-missing-names-and-failing-patches';

/** Maps each query to the URL that must be its first result. */
const expectedFirst: Readonly<Record<string, string>> = {
  'liveness vs readiness': '/5-first-breath/pleg/',
  'What is the difference between readiness and liveness?': '/5-first-breath/pleg/',
  'pod keeps restarting': '/5-first-breath/pleg/',
  'requests vs limits': '/3-handoff/filter/',
  'taints and tolerations': '/3-handoff/filter/',
  ingress: '/7-life/first-request/#how-does-traffic-from-outside-get-in',
  'how does a service work': '/7-life/first-request/',
  'kubectl apply': '/1-client/post/',
  drain: '/7-life/node-dies/#drain-a-node-that-has-a-disruption-budget',
  'pod disruption budget': '/7-life/node-dies/#drain-a-node-that-has-a-disruption-budget',
  deployment: '/7-life/coming-back/',
  'rolling update': '/7-life/rollout/',
  'graceful shutdown': '/7-life/deleting/',
  'pod stuck in terminating': '/7-life/deleting/',
  'admission hook': '/2-gate/mutating-admission/',
  rbac: '/2-gate/authorization/',
  'command vs args': '/4-node/create-container/',
  'Why do my replicas share a node?': SCORES_AT_WORK,
  descheduler: SCORES_AT_WORK,
  'doc is missing path': WEBHOOKS_AT_WORK,
  'webhook order': WEBHOOKS_AT_WORK,
  caBundle: '/errors/#failed-calling-webhook',
  'step 14': '/3-handoff/score/',
  'what is a pod': '/glossary/#pod',
  'what is a node': '/glossary/#node',
  containers: '/glossary/#container',
  'static pod': '/glossary/#static-pod',
  'what’s a sidecar?': '/glossary/#sidecar',
  'exit code 137': '/5-first-breath/runc/',
  PVC: '/glossary/#persistent-volume-claim',
  configmap: '/glossary/#configmap',
  CrashLoopBackOff: '/errors/#crashloopbackoff',
  imagepullbackoff: '/errors/#imagepullbackoff',
  OOMKilled: '/errors/#oomkilled',
  'exec format error': '/errors/#exec-format-error',
  'why is my pod pending': '/why/',
  'scheduler down': '/#scene-watch',
  'my container ran out of memory': '/errors/#oomkilled',
  'how do I give my app environment variables': '/glossary/#environment-variable',
  'how is this different from docker run': '/glossary/#docker-run',
  'fix my pod': '/errors/',
  print: '/book/',
  'offline copy': '/offline/',
  'one-pod serve': '/guides/serve/',
  'How do I write a mystery?': '/guides/mysteries/',
};

/** Maps each query to a URL that must be among its first three results. */
const expectedInTopThree: Readonly<Record<string, string>> = {
  Ingress: '/glossary/#ingress',
  Deployments: '/glossary/#deployment',
  PodDisruptionBudget: '/glossary/#pod-disruption-budget',
  crashloopbackoff: '/5-first-breath/pleg/',
  'memory limit': '/glossary/#limit',
  'unknown authority': '/errors/#x509-certificate-signed-by-unknown-authority',
  kubelet: '/glossary/#kubelet',
  'how do pods talk to each other': '/4-node/cni-add/',
  'How do Pods talk to each other?': '/7-life/first-request/',
};

let index: Pagefind;

test.beforeAll(async () => {
  const script = pathToFileURL(resolve(import.meta.dirname, '../../dist/pagefind/pagefind.js'));
  const { createInstance } = (await import(script.href)) as { createInstance(options: object): Pagefind };
  index = createInstance({ basePath: `${test.info().project.use.baseURL}pagefind/`, baseUrl: '/' });
});

const search = async (question: string): Promise<string[]> =>
  (await searchIndex(index, question)).map(({ address }) => address);

test('searching for a step’s title returns that step first', async () => {
  for (const { number, title } of steps)
    expect.soft((await searchIndex(index, title))[0]?.title).toContain(`Step ${number}, ${title}: `);
});

test('a query returns its best answer and further results, with whole sentences as excerpts', async () => {
  for (const [question, title] of [
    ['why is my pod pending', 'Why is my Pod pending?'],
    ['FailedScheduling', 'Step 13, '],
    ['ImagePullBackOff', 'ImagePullBackOff'],
    ['x509: certificate signed by unknown authority', 'x509: certificate signed by unknown authority'],
    ['liveness vs readiness', 'Step 22, '],
  ] as const) {
    const found = await searchIndex(index, question);
    expect(found[0]?.title).toContain(title);
    expect(found.length, question).toBeGreaterThan(1);
    const [first, ...others] = found.map(({ excerpt }) => excerpt.join(''));
    // A result that is only code has no sentence.
    for (const sentence of [first, ...others.filter(Boolean)])
      expect(sentence, question).toMatch(/^[^{};]{15,240}[.?!:”…)]$/su);
  }
});

test('search finds identifiers from programs and from the engine', async () => {
  expect(await search('PreferQuietNodes')).toContainEqual(expect.stringContaining('/3-handoff/score/'));
  expect(await search('defaultNormalizeScore')).toContain(
    '/reference/nodes-and-pods-in-plugins/#defaultNormalizeScore',
  );
});

test('typical queries rank the expected page first, or in the top three', async () => {
  for (const [question, address] of Object.entries(expectedFirst))
    expect.soft((await search(question))[0], question).toBe(address);
  for (const [question, address] of Object.entries(expectedInTopThree))
    expect.soft((await search(question)).slice(0, 3), question).toContain(address);
});

test('the results for a Kubernetes term include a guide, but never in first place', async () => {
  for (const term of ['webhook', 'extender', 'sandbox', 'preemption', 'failurePolicy']) {
    const place = (await search(term)).findIndex((address) => address.startsWith('/guides/'));
    expect.soft(place, term).toBeGreaterThan(0);
  }
});

test('reference pages rank last, and the list of Kubernetes types isn’t indexed', async () => {
  const found = await search('Cluster');
  expect(found[0]).toBe('/glossary/#cluster');
  expect(found.slice(-2)).toContain('/reference/a-cluster/#Cluster');
  expect(found.slice(0, -2).filter((address) => address.startsWith('/reference/'))).toEqual([]);
  expect(await search('VsphereVirtualDiskVolumeSource')).not.toContain('/reference/kubernetes-types/');
});
