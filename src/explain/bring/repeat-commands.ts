/**
 * The source of the modules that repeat a card's commands on the engine. The sandbox runs them, next to the
 * reader's run.ts, which imports client.ts, objects.ts and status.ts as in the chapters.
 */
import { SUPPLIED_VALUES } from './wrappers.ts';

/** The chapters' `api`, on top of `cluster.request`. */
const CLIENT = `export class Refused extends Error {}

const pathOf = ({ kind = 'Pod', metadata: { namespace = 'default', name } }) =>
  (kind === 'Pod' ? '/namespaces/' + namespace : '') + '/' + kind.toLowerCase() + 's/' + name;

export class Client {
  constructor(cluster, printed) {
    Object.assign(this, { cluster, printed, count: 0 });
  }
  async send(verb, path, object) {
    if (++this.count > 200) throw new Error('run.ts sends over 200 requests for one command.');
    const method = verb.toUpperCase();
    const prefix = /^\\/replicasets/.test(path) ? '/apis/apps/v1/namespaces/default' : '/api/v1';
    const url = new URL((/^\\/apis?\\//.test(path) ? '' : prefix) + path, 'https://cluster');
    const patch = Array.isArray(object) ? 'json-patch+json' : 'merge-patch+json';
    const { status, headers, body } = await this.cluster.request({
      method,
      path: url.pathname,
      query: Object.fromEntries(url.searchParams),
      headers: { 'content-type': 'application/' + (method === 'PATCH' ? patch : 'json') },
      ...(object && { bodyText: JSON.stringify(object) }),
    });
    for (const warning of [headers.warning ?? []].flat())
      this.printed.push('Warning: ' + warning.replace(/^299 - "(.*)"$/, '$1').replaceAll('\\\\"', '"'));
    if (status >= 400)
      throw new Refused('Error from server (' + (body.reason ?? status) + '): ' + (body.message ?? body).trim());
    const text = typeof body === 'string' ? body : JSON.stringify(body);
    const response = { ok: true, status, headers: { get: (name) => headers[name.toLowerCase()] ?? null }, text: async () => text };
    return Object.assign(response, { json: async () => JSON.parse(text), clone: () => response });
  }
  async list(path) {
    return (await (await this.send('GET', path)).json()).items;
  }
  async create(pod) {
    await this.send('POST', '/namespaces/default/pods', pod);
  }
  async update(object) {
    await this.send('PUT', pathOf(object), object);
  }
  async delete(pod) {
    await this.send('DELETE', pathOf(pod));
  }
  async bind(pod, node) {
    const target = { name: node.name ?? node.metadata.name };
    await this.send('POST', pathOf(pod) + '/binding', { metadata: { name: pod.metadata.name }, target });
  }
  async updateStatus(pod, status) {
    await this.send('PATCH', pathOf(pod) + '/status', { status });
  }
  watch() {
    throw new Error('Only the compact cluster lets run.ts watch.');
  }
}`;

/** Runs a `Plan`, and outputs a `PlanResult`. */
const REPEAT = `import { host } from '#engine';
import { Client, Refused } from './client.ts';
import { run } from './run.ts';

export async function repeat(cluster, { steps, held, pause, seconds }) {
  const position = () => cluster.trace.events.length;
  const listPods = () => {
    const keys = cluster.trace.ofKind('etcd.put').map(({ data }) => data.key);
    const names = new Set(keys.flatMap((key) => key.split('/registry/pods/')[1] ?? []));
    return [...names].flatMap((name) => cluster.pod(name) ?? []);
  };
  /** Does a held kubelet's part of a deletion. */
  async function confirmDeletions() {
    for (const { metadata, spec } of listPods()) {
      if (!metadata.deletionGracePeriodSeconds || !held.includes('kubelet/' + spec.nodeName)) continue;
      const path = '/api/v1/namespaces/' + metadata.namespace + '/pods/' + metadata.name;
      await cluster.request({ method: 'DELETE', path, query: { gracePeriodSeconds: '0' } });
    }
  }
  async function callRun({ name, image, labels }) {
    const printed = [];
    try {
      const line = await run(new Client(cluster, printed), name, image, labels);
      if (line !== undefined) printed.push(typeof line === 'object' ? JSON.stringify(line) : String(line));
      return { printed: printed.join('\\n') };
    } catch (error) {
      if (!(error instanceof Refused)) throw error;
      return { printed: [...printed, error.message].join('\\n'), failed: true };
    }
  }
  async function curl({ host, rest }) {
    const pod = cluster.pod(host);
    const address = pod ? pod.status.podIP : /^[\\d.]+$/.test(host) && host;
    if (!address)
      return { printed: pod ? host + ' has no address.' : "There's no Pod called " + host + '.', failed: true };
    const { stdout, stderr, exitCode } = await cluster.ssh('node-1', 'curl -sS -m 2 ' + address + rest);
    return { printed: /<title>(.*)</.exec(stdout)?.[1] ?? stdout + stderr, failed: exitCode !== 0 };
  }
  async function kubectl({ line, isWrite }) {
    // Interrupt a command that waits, such as "get -w", before a stopped kubelet's node is NotReady.
    const running = cluster.kubectl(line, { interruptAfter: held.length > 0 ? '3s' : '35s' });
    if (isWrite && held.length > 0) await cluster.sleep('500ms').then(confirmDeletions);
    const { stdout, stderr, exitCode } = await running;
    return { printed: stderr && !exitCode ? stderr + stdout : stdout + stderr, failed: !!(exitCode && stderr) };
  }
  async function perform(step) {
    if (!step) return null;
    const from = position();
    for (const part of step.parts ?? []) await cluster[step.verb](part);
    const result = await (step.run ? callRun(step.run) : step.curl ? curl(step.curl) : step.line ? kubectl(step) : {});
    const to = position();
    if (step.isWrite) await cluster.sleep(pause + 'ms').then(confirmDeletions);
    return { printed: '', ...result, from, to };
  }
  async function performAll(list) {
    const results = [];
    for (const step of list) results.push(await perform(step));
    return results;
  }

  for (const part of held) await cluster.stop(part);
  const count = steps.findLastIndex((step) => step?.isWrite) + 1;
  const first = await performAll(steps.slice(0, count));
  const finish = async () => ({ results: [...first, ...(await performAll(steps.slice(count)))], end: position() });
  const atStage = held.length > 0 && (await finish());
  // A kubelet that starts would register its deleted Node again.
  for (const part of held) if (!part.includes('/') || cluster.node(part.split('/')[1])) await cluster.start(part);
  held = [];
  await cluster.sleep(seconds + 's');
  // End while a container that keeps crashing is down, so that the last picture shows it.
  const isBetweenCrashes = ({ status }) =>
    status.containerStatuses?.some(({ restartCount, state }) => restartCount > 1 && !state.waiting);
  for (let waited = 0; waited < 200 && listPods().some(isBetweenCrashes); waited += 5) await cluster.sleep('5s');
  const logs = {};
  for (const { metadata, status } of listPods())
    for (const { name, state, lastState } of [...(status.initContainerStatuses ?? []), ...(status.containerStatuses ?? [])])
      if ((state.terminated ?? lastState?.terminated)?.exitCode)
        logs[metadata.name] ??= (await cluster.kubectl('logs ' + metadata.name + ' -c ' + name + ' -n ' + metadata.namespace)).stdout;
  const atEnd = await finish();
  host.output({ kind: 'plan-result', atStage: atStage || atEnd, atEnd, logs }, '');
}`;

const exportSupplied = (name: string): string =>
  `export ${SUPPLIED_VALUES[name]?.replace(/\$engine\.\w+|\$Labels/g, 'any').replace('$', '')}`;

export const REPEATING_MODULES = {
  'repeat.ts': REPEAT,
  'client.ts': CLIENT,
  'objects.ts': exportSupplied('hasLabels'),
  'status.ts': exportSupplied('Status'),
};
