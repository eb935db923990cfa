/** Calls run.ts for `kubectl run`. */
import { Refused } from '../client.ts';
import type { Client } from '../cluster/client.ts';
import type { Typed } from '../driver/entries.ts';
import { CommandError } from '../driver/shell.ts';
import type { Place } from '../driver/store-log.ts';
import { wrap } from '../driver/wrap.ts';
import type { CompactCluster } from './cluster.ts';
import { parseRunArguments } from './command-line.ts';
import { connect, readPodWrite } from './connect.ts';
import { causeIn, eventsOf, type Journal } from './journal.ts';
import { noteFilledInFields } from './notes/filled-in.ts';
import { callExport } from './reader-files.ts';

const FILE = 'run.ts';

/** Creates kubectl's client, which stops at any error of the server. */
function connectKubectl(typed: Typed, journal: Journal): Client {
  const serverFor = (cause: Place) => async (request: Request) => {
    const response = await journal.network.connect('kubectl', cause)(request);
    const [, warning] = response.headers.get('Warning')?.split('"') ?? [];
    if (warning) typed.printed.push(`Warning: ${warning}`);
    if (response.ok) {
      const read = response.json.bind(response);
      const json = async () => noteFilledInFields(await read(), journal, FILE);
      return Object.assign(response, { json });
    }
    const { reason, message } = await response.json();
    throw new Refused(`Error from server (${reason}): ${message}`);
  };
  const { api, guard } = connect('kubectl', FILE, journal, { serverFor });
  wrap(api, {
    send(next, method, path, object) {
      const write = readPodWrite(method, path, object);
      if (write?.request === 'create') {
        const { pod } = write;
        const body = JSON.parse(JSON.stringify(object ?? {}));
        const image = String(body.spec?.containers?.[0]?.image ?? '');
        journal.record('kubectl', `sends ${pod}`, { type: 'sent', pod, image, body }, causeIn(FILE));
      }
      return guard.follow('send', next(method, path, object));
    },
  });
  return api;
}

export async function kubectlRun(
  words: string[],
  typed: Typed,
  { files, journal }: CompactCluster,
): Promise<void> {
  if (!files[FILE]) throw new CommandError("There's no run.ts yet, so nothing is sent.");
  const { name, image, labels } = parseRunArguments(words);
  const api = connectKubectl(typed, journal);
  let failure: string | undefined = "run.ts didn't finish.";
  // Don't await the reader's code, which may never finish.
  void api.attempt(async () => {
    try {
      const line = await callExport(files, FILE, 'run', api, name, image, labels);
      if (line !== undefined)
        typed.printed.push(typeof line === 'object' ? JSON.stringify(line) : String(line));
      failure = undefined;
    } catch (error) {
      if (error instanceof Refused) failure = error.message;
      throw error;
    }
  });
  await journal.network.rest();
  if (failure) throw new CommandError(failure);
  noteNewName(typed, journal);
}

/** Notes a Pod that got its name from `mutate` or `generateName`, unless run.ts has printed that name. */
function noteNewName({ printed }: Typed, journal: Journal): void {
  const sent = eventsOf(journal.network, 'sent').map(({ pod }) => pod);
  const known = [...sent, ...printed.join(' ').split(/[^\w.-]+/)];
  for (const entry of journal.network.entries) {
    const pod = entry.kind === 'write' && entry.sender === 'kubectl' && !entry.before && entry.after;
    if (pod && pod.kind === 'Pod' && !known.includes(pod.metadata.name))
      journal.note(
        `The API server stored this Pod as \`${pod.metadata.name}\`. The real kubectl prints the name in the server's answer, which \`api.send\` returns.`,
      );
  }
}
