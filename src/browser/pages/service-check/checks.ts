/** What the book needs from StackBlitz's service, as checks that run one after another. Each says what to do if it fails. */
import headline from '../../../../content/cells/prologue/headline.ts?raw';
import type { LoadAsset } from '../../../runtime/assets.ts';
import { programOfText, withFile } from '../../../runtime/card-text.ts';
import { type CellRuntime, NODE_RUN_TIMEOUT_MS, type Output } from '../../../runtime/protocol.ts';
import { createSandbox } from '../../../runtime/sandbox/sandbox.ts';
import { whyImpossible } from '../../../runtime/webcontainer/boot-words.ts';
import { installPackages } from '../../../runtime/webcontainer/install-packages.ts';
import { pageContainer } from '../../../runtime/webcontainer/page-container.ts';
import { createWebContainer } from '../../../runtime/webcontainer/webcontainer.ts';
import { LabTerminal } from './lab-terminal.ts';

export interface Check {
  readonly name: string;
  /** Rejects if it fails. It may resolve with what it saw, such as Node's version. */
  run(signal: AbortSignal): Promise<string | void>;
  readonly advice: string;
  /** If it fails, the later checks can't work. */
  readonly isNeeded?: true;
}

const SERVER = `import { createServer } from 'node:http';
const server = createServer((_request, response) => response.end('42'));
await new Promise((resolve) => server.listen(8099, resolve));
console.log(await (await fetch('http://localhost:8099')).text());`;
const STREAM = `const request = new Request('http://localhost/', { method: 'POST', body: '42' });
const bytes = new TextEncoder().encode(await request.text());
const { body } = new Response(new ReadableStream({ start: (lines) => lines.enqueue(bytes) }));
console.log(new TextDecoder().decode((await body.getReader().read()).value));`;
const PACKAGE = "import { parse } from 'yaml';\nconsole.log(parse('kind: Pod').kind);";
const cellFiles = import.meta.glob<string>(
  [
    '../../../../content/cells/{steps/validating-admission,workbench/score}.ts',
    '../../../../content/cells/{steps/validating-admission,workbench/score}/*.{ts,yaml}',
    '!**/starter-*',
  ],
  { query: '?raw', import: 'default', eager: true },
);
const REPORT = 'Copy this result into a bug report.';

export function serviceChecks(load: LoadAsset): readonly Check[] {
  const node = createWebContainer({ load });
  const lab = new LabTerminal(load);
  const sameAsInSandbox = async (card: string, printed: RegExp): Promise<string> => {
    const sandbox = createSandbox({ load });
    const [ours, theirs] = [await ran(sandbox, card), await ran(node, card)];
    sandbox.dispose();
    for (const run of [ours, theirs]) expected(run, printed);
    const longer = ours.events.length > theirs.events.length ? ours : theirs;
    const at = longer.events.findIndex((_event, index) => ours.events[index] !== theirs.events[index]);
    if (at >= 0) throw new Error(`Event ${at + 1} is ${theirs.events[at]} instead of ${ours.events[at]}.`);
    return `${ours.events.length} events`;
  };
  return [
    {
      name: 'The server sends the headers',
      async run() {
        const why = await whyImpossible();
        if (why) throw new Error(why);
        const byWorker = navigator.serviceWorker?.controller?.scriptURL.endsWith('?isolated');
        return byWorker ? 'added by the service worker' : undefined;
      },
      advice:
        'Serve the book over HTTPS, with the headers in docs/deploy.md. If your host can’t send them, open the Lab, add them with the service worker, and come back.',
      isNeeded: true,
    },
    {
      name: 'A WebContainer starts',
      run: async () => void (await pageContainer()),
      advice:
        'If the message names your key, follow “WebContainers” in docs/deploy.md. Otherwise, turn off content blockers, and look for errors from stackblitz.com in your browser’s console.',
      isNeeded: true,
    },
    {
      name: 'A program runs',
      async run(signal) {
        await node.boot(signal);
        const version = expected(await ran(node, 'console.log(process.version);'), /^v\d+\S*$/);
        const why = node.whyPlain?.replace(/\s+/g, ' ').slice(0, 600);
        return `Node.js ${version}, on the ${why ? `plain path. The fast path failed: ${why}` : 'fast path'}`;
      },
      advice: `Close other tabs to free memory, and try again. If it still fails, readers get the sandbox. ${REPORT}`,
      isNeeded: true,
    },
    {
      name: 'Its trace is the same as in the sandbox',
      run: () => sameAsInSandbox(headline, /Running/),
      advice: `Keep the sandbox as your site’s default, because pictures may differ. ${REPORT}`,
    },
    {
      name: 'Steps 9 and 14 run with their YAML files',
      async run() {
        const policy = await sameAsInSandbox(cardOf('validating-admission'), /pod\/nginx created/);
        return `${policy} and ${await sameAsInSandbox(cardOf('score'), /nodes in use/)}`;
      },
      advice: `Keep the sandbox as your site’s default, because files or long messages get lost. ${REPORT}`,
    },
    {
      name: 'An error names its line',
      run: async () =>
        void expected(await ran(node, "import '#engine';\n\nthrow new Error('here');"), /^here \(line 3\)$/),
      advice: `Programs still run, but errors may point to the wrong line. ${REPORT}`,
    },
    {
      name: 'An endless loop doesn’t block the next program',
      async run() {
        expected(await ran(node, 'while (true);', 1_000), /^Stopped after 1 s/);
        expected(await ran(node, "console.log('next');"), /^next$/);
      },
      advice: `After an endless loop, readers will have to reload the page. ${REPORT}`,
    },
    {
      name: 'A program reaches its own HTTP server',
      run: async () => void expected(await ran(node, SERVER), /^42$/),
      advice: `Allow third-party cookies and service workers for this page, and try again. The book’s webhook servers need this. ${REPORT}`,
    },
    {
      name: 'A program uses a Request and a stream',
      run: async () => void expected(await ran(node, STREAM), /^42$/),
      advice: `Keep the sandbox as your site’s default, because “Build your own” needs these. ${REPORT}`,
    },
    {
      name: 'A program imports an npm package',
      async run(signal) {
        await installPackages(await pageContainer(), ['yaml'], () => {}, signal);
        expected(await ran(node, PACKAGE), /^Pod$/);
      },
      advice:
        'Check that your network lets StackBlitz’s frame download packages, and try again. The book’s own programs don’t need npm.',
    },
    {
      name: 'The Lab runs a Pod with kubectl',
      async run() {
        await lab.start();
        await lab.type('kubectl run nginx --image nginx', /pod\/nginx created/);
        await lab.type('kubectl wait --for=condition=Ready pod/nginx', /condition met/);
      },
      advice: `Open the Lab, and type “which kubectl” and “kubectl get nodes”. Readers can use the Playground instead. ${REPORT}`,
      isNeeded: true,
    },
    {
      name: 'kubectl exec works in the Lab',
      run: () => lab.type('kubectl exec nginx -- cat /etc/os-release', /PRETTY_NAME/),
      advice:
        'WebSockets fail in this WebContainer. The rest of the Lab works, and readers can use kubectl exec in the Playground.',
    },
  ];
}

/** A program and its other files as one text. */
const cardOf = (step: string): string =>
  Object.entries(cellFiles).reduce((card, [path, text]) => {
    const [, owner, file] = /cells\/\w+\/([\w-]+)(?:\.ts|\/(.+))$/.exec(path) ?? [];
    return owner === step ? withFile(card, file, text.replaceAll(`'./${step}/`, "'./")) : card;
  }, '');

interface Ran {
  readonly printed: string;
  /** Each as JSON. */
  readonly events: readonly string[];
}

async function ran(runtime: CellRuntime, card: string, timeoutMs = NODE_RUN_TIMEOUT_MS): Promise<Ran> {
  const lines: string[] = [];
  const run = runtime.run(programOfText(card, 'check.ts'), {
    timeoutMs,
    onMessage: (message) => message.type === 'output' && lines.push(textOf(message.output)),
  });
  const trace = await run.ask({ from: 0, to: Number.MAX_SAFE_INTEGER });
  run.kill();
  return { printed: lines.join('\n'), events: (trace?.events ?? []).map((event) => JSON.stringify(event)) };
}

function textOf(output: Output): string {
  if (output.kind !== 'error') return output.text;
  const { message, line } = output.error;
  return line === undefined ? message : `${message} (line ${line})`;
}

function expected({ printed }: Ran, pattern: RegExp): string {
  if (!pattern.test(printed)) throw new Error(`The program printed: ${printed || 'nothing'}`);
  return printed;
}
