/** `curl`, `crash`, `stop` and `start`, which are our own shortcuts. */

import { programIn } from '../cluster/images.ts';
import { imageOf } from '../cluster/objects.ts';
import { CommandError } from '../driver/shell.ts';
import type { ChapterEvent } from './chapter-log.ts';
import type { CompactCluster } from './cluster.ts';
import { senderOf } from './journal.ts';

type CurlResult = Extract<ChapterEvent, { type: 'curl' }>['result'];

const TARGET = /^(?:(https?):\/\/)?([^/:?]+)(?::(\d+))?([^?]*)/;
const ADDRESS = /^\d+(\.\d+){3}$/;
const PORTS: Record<string, string> = { nginx: '80', redis: '6379' };
const USAGE = "Our curl takes a Pod's name or its IP address, as in curl nginx.";

const listSandboxes = ({ runtimes }: CompactCluster) =>
  [...runtimes].flatMap(([node, runtime]) =>
    runtime.listSandboxes().map((sandbox) => ({ ...sandbox, node, runtime })),
  );

/** Connects to the stored Pod's address. Returns the answer. */
export function curl(words: string[], cluster: CompactCluster): string {
  const { journal, terminal } = cluster;
  const [target = '', ...others] = words.filter((word) => !/^-[sSLf]+$/.test(word));
  const [, scheme, host, port = scheme === 'https' ? '443' : '80', path = ''] = TARGET.exec(target) ?? [];
  if (!host || host.startsWith('-') || others.length > 0) {
    terminal.log('kubectl', 'sends nothing');
    throw new CommandError(USAGE);
  }
  const stored = cluster.storedPod(host);
  const address = ADDRESS.test(host) ? host : stored?.status?.podIP;
  const sandbox = listSandboxes(cluster).find((each) => each.address === address);
  const pod = (stored ?? sandbox?.pod)?.metadata.name ?? host;
  const record = (result: CurlResult, chip: string): void =>
    journal.record('kubectl', chip, { type: 'curl', pod, ...(sandbox && { node: sandbox.node }), result });
  function fail(result: CurlResult, chip: string, message: string): never {
    record(result, chip);
    throw new CommandError(message);
  }

  if (!address && !stored) {
    if (/\.|^localhost$|^node-/.test(host)) journal.note(USAGE);
    fail('no-pod', 'no such Pod', `There's no Pod called ${host}.`);
  }
  if (!address) fail('no-address', 'no address', `${host} has no address.`);
  if (!sandbox) fail('unreachable', 'no answer', `${address}: no route to host`);
  const { node, container } = sandbox;
  const program = container?.state === 'running' && programIn(imageOf(container.pod));
  if (!program || PORTS[program] !== port) {
    if (program) journal.note(`${program} is running, but it doesn't listen on port ${port}.`);
    fail('refused', `${node} refuses`, `${address}: connection refused`);
  }
  if (program === 'nginx' && /^(\/|\/index\.html)?$/.test(path)) {
    record('welcome', `${node} answers`);
    return 'Welcome to nginx!';
  }
  terminal.log('kubectl', `reaches ${node}`);
  if (program === 'nginx') return '404 Not Found';
  journal.note(`${program} listens on this port, but it doesn't speak HTTP.`);
  throw new CommandError(`${address}: empty reply from server`);
}

/** Ends a Pod's process, without telling the kubelet. */
export function crash([name, ...others]: string[], cluster: CompactCluster): void {
  if (!name || others.length > 0 || cluster.runtimes.has(name))
    throw new CommandError("crash takes one Pod's name, as in crash nginx.");
  const stored = cluster.storedPod(name);
  // A deleted Pod's container may still be running.
  const sandbox = listSandboxes(cluster).find(
    ({ pod: { metadata }, container }) =>
      container?.state === 'running' &&
      (stored ? metadata.uid === stored.metadata.uid : metadata.name === name),
  );
  if (!sandbox) throw new CommandError(stored ? `${name} isn't running.` : `There's no Pod called ${name}.`);
  sandbox.runtime.stopContainer(sandbox.pod);
}

/** Stops or starts the scheduler, one kubelet, or all kubelets. */
export async function stopOrStart(
  verb: 'stop' | 'start',
  words: string[],
  cluster: CompactCluster,
): Promise<void> {
  const [isValid, scheduler, node] = /^(?:(scheduler)|kubelets?(?: (\S+))?)$/.exec(words.join(' ')) ?? [];
  if (!isValid)
    throw new CommandError(
      `Type ${verb} scheduler, ${verb} kubelet node-1, or ${verb} kubelet for all three.`,
    );
  const [column, file] = scheduler ? ['scheduler', 'scheduler.ts'] : ['kubelet', 'sync.ts'];
  if (!cluster.files[file])
    throw new CommandError(`There's no ${file} yet, so there's no ${column} to ${verb}.`);
  if (node && !cluster.runtimes.has(node))
    throw new CommandError(`There's no kubelet on ${node}. Use node-1, node-2 or node-3.`);

  const named = scheduler ?? node;
  const parts = (named ? [named] : [...cluster.runtimes.keys()]).filter(
    (part) => cluster.terminal.isRunning(part) === (verb === 'stop'),
  );
  if (parts.length === 0)
    throw new CommandError(
      `${named ? 'The' : 'Each'} ${column} is already ${verb === 'stop' ? 'stopped' : 'running'}.`,
    );
  for (const part of parts) {
    const type = verb === 'stop' ? 'stopped' : 'started';
    cluster.journal.record(column, scheduler ? `scheduler ${verb}s` : `kubelet ${verb}s on ${part}`, {
      type,
      part: senderOf(part),
    });
    if (verb === 'stop') cluster.stop(part);
    else await cluster.registerNode(part).then(() => cluster.start([part]));
  }
}
