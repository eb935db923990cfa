/** Tests the errors for wrong arguments and misspelled options. Readers' programs run without type checks. */
import { expect, test } from 'vitest';
import { Cluster, type ClusterOptions } from '#engine';

const rules = [{ operations: ['CREATE'], resources: ['pods'] }];
const hook = { name: 'a.example.com', rules, review: () => ({ allowed: true }) };
const plugin = { name: 'Mine', score: () => 0 };

test.each<[unknown, string]>([
  [3, "new Cluster: options must be an object, but it's the number 3."],
  [{ node: 3 }, 'new Cluster: options has an unknown option, node. Did you mean nodes?'],
  [{ colors: 3 }, 'has an unknown option, colors. It can have nodes, images, scheduler'],
  [{ nodes: '3' }, "options.nodes must be a number or a list, but it's the string '3'."],
  [{ nodes: [{ name: 'a', lables: {} }] }, 'a has an unknown option, lables. Did you mean labels?'],
  [{ images: { 'node-1': 'nginx' } }, "options.images['node-1'] must be a list"],
  [{ scheduler: { plugin: [] } }, 'options.scheduler has an unknown option, plugin. Did you mean plugins?'],
  [
    { scheduler: { score: [{ plugin, wieght: 5 }] } },
    'score[0] has an unknown option, wieght. Did you mean weight?',
  ],
  [{ scheduler: { plugins: [plugin] } }, 'Wrap it in an object: { plugin: Mine }.'],
  [
    { scheduler: { plugins: [{ plugin: { ...plugin, normaliseScore() {} } }] } },
    'Did you mean normalizeScore?',
  ],
  [{ admission: { mutatng: [hook] } }, 'Did you mean mutating?'],
  [{ admission: { mutating: hook } }, "options.admission.mutating must be a list, but it's an object."],
  [{ admission: { mutating: [{ ...hook, failurPolicy: 'Ignore' }] } }, 'Did you mean failurePolicy?'],
  [{ admission: { validating: [{ ...hook, rules: [{ operation: [] }] }] } }, 'Did you mean operations?'],
  [{ audit: { rules: [{ level: 'None', verb: ['get'] }] } }, 'Did you mean verbs?'],
  [{ etcd: { member: 3 } }, 'Did you mean members?'],
])('new Cluster(%j) throws an error that names the mistake', (options, message) => {
  expect(() => new Cluster(options as ClusterOptions)).toThrow(message);
});

test('a plugin or a hook may have extra fields', () => {
  const extraFields = { scores: [], store() {}, filters: [], preserve: true, calls: 0 };
  const options = {
    scheduler: { plugins: [{ plugin: { name: 'Mine', filter() {}, ...extraFields } }] },
    admission: { mutating: [{ ...hook, ...extraFields }] },
    etcd: undefined,
  };
  expect(() => new Cluster(options as unknown as ClusterOptions)).not.toThrow();
});

type Untyped = Record<string, (...values: unknown[]) => unknown>;
const cluster = new Cluster();
const call = async (target: object, method: string, ...values: unknown[]): Promise<unknown> =>
  (target as Untyped)[method]?.(...values);

test('the error for a wrong argument names the argument, and gives an example or a hint', async () => {
  await expect(call(cluster, 'kubectl', 42)).rejects.toThrow(
    "cluster.kubectl: command must be a string, but it's the number 42. For example: cluster.kubectl('get pods').",
  );
  await expect(call(cluster, 'kubectl', 'get pods', { file: {} })).rejects.toThrow('Did you mean files?');
  await expect(call(cluster, 'pod', Promise.resolve('nginx'))).rejects.toThrow('is an await missing?');
});

/** Methods that this test skips. Only the page or the bridge calls them, or they validate elsewhere. */
const skippedMethods = ['constructor', 'prompt', 'serve', 'useReaderCode', 'proxy'];
const methods = Object.entries(Object.getOwnPropertyDescriptors(Cluster.prototype)).flatMap(
  ([name, { value }]) => (value?.length > 0 && !skippedMethods.includes(name) ? [name] : []),
);

test.each(methods)('cluster.%s refuses true and null', async (method) => {
  for (const value of [true, null])
    await expect(call(cluster, method, value)).rejects.toThrow(new RegExp(`^cluster.${method}: .* must be `));
});

test.each(Object.keys(cluster.etcd).filter((name) => name !== 'status' && name !== 'compact'))(
  'cluster.etcd.%s refuses a number',
  async (method) => {
    await expect(call(cluster.etcd, method, 2)).rejects.toThrow("but it's the number 2");
  },
);
