/**
 * Runs a card's commands.yaml. This file is no part of the
 * control plane: it stands in for you and your terminal.
 */
import {
  display,
  FileError,
  kubectlAt,
  readFile,
} from '#engine';
import { apiServer } from '../api-server.ts';
import { Client } from '../client.ts';
import { kubelet } from '../kubelet.ts';
import { scheduler } from '../scheduler.ts';
import { Store } from '../store.ts';
import { Network, URL_OF_SERVER } from './network.ts';
import { versionsOf } from './versions.ts';

const FILE = 'commands.yaml';
const HELP =
  'Each line is a dash and a command: kubectl …, ' +
  'start scheduler, start kubelet NODE, draw POD, ' +
  'put KEY PHASE, delete KEY, or watch REVISION.';

const store = new Store();
const network = new Network(apiServer(store), store);
const kubectl = kubectlAt(URL_OF_SERVER, (request) =>
  network.exchange(request),
);
const clientOf = (name: string): Client =>
  new Client(URL_OF_SERVER, network.connect(name));

/** What a command prints goes below it. */
let printed: string[] = [];

function watchStore(revision: number): void {
  store.watch(revision, ({ key, after }) => {
    const news = after ? after.status?.phase : 'deleted';
    printed.push(`watch: ${key} is ${news}`);
  });
}

function put(key: string, phase: string): void {
  const name = key.replace(/.*\//, '');
  store.put(key, {
    kind: 'Pod',
    metadata: { name },
    status: { phase },
  });
  printed.unshift(`revision ${store.revision}`);
}

/** False if there's no such command. */
async function run(command: string): Promise<boolean> {
  const [verb, first = '', second] = command.split(/\s+/);
  if (verb === 'kubectl') {
    // If a part has thrown, its error says more than kubectl's.
    const { stdout, stderr } = await kubectl(command).finally(
      () => network.rest(),
    );
    printed.push((stdout + stderr).trimEnd());
  } else if (verb === 'start' && first === 'scheduler')
    network.start(scheduler(clientOf('scheduler')));
  else if (verb === 'start' && first === 'kubelet' && second)
    network.start(
      kubelet(clientOf(`kubelet ${second}`), second),
    );
  else if (verb === 'put' && second) put(first, second);
  else if (verb === 'delete' && first) store.delete(first);
  else if (verb === 'watch' && /^\d+$/.test(first))
    watchStore(Number(first));
  else return false;
  return true;
}

const lines = readFile(FILE).split('\n');
let transcript: string[] = [];
function flush(): void {
  if (transcript.length > 0) display(transcript.join('\n'));
  transcript = [];
}

try {
  for (const [index, line] of lines.entries()) {
    if (/^\s*(#|-?\s*$)/.test(line)) continue;
    const command = line.replace(/^\s*-\s+|\s+#.*/g, '').trim();
    const [, pod] = /^draw\s+(\S+)$/.exec(command) ?? [];
    if (pod) {
      flush();
      display(versionsOf(pod, network.writes));
      continue;
    }
    printed = [];
    transcript.push(`$ ${command}`);
    if (!(await run(command)))
      throw new FileError(FILE, index + 1, HELP);
    await network.rest();
    transcript.push(...printed.filter(Boolean));
  }
} finally {
  flush();
}
