/**
 * Defines the checks that StackBlitz's WebContainer service does what the book needs. They run in order, and
 * each has advice for when it fails.
 */
import headline from '../../../../content/cells/prologue/headline.ts?raw';
import type { LoadAsset } from '../../../runtime/assets.ts';
import { withFile } from '../../../runtime/card-text.ts';
import type { Program } from '../../../runtime/protocol.ts';
import { createSandbox } from '../../../runtime/sandbox/sandbox.ts';
import { withoutImportFolder } from '../../../runtime/scan-code.ts';
import { findUnsupportedReason } from '../../../runtime/webcontainer/boot-messages.ts';
import { installPackages } from '../../../runtime/webcontainer/install-packages.ts';
import { pageContainer } from '../../../runtime/webcontainer/page-container.ts';
import { expectPrinted, expectSameRun, runToEnd } from '../../../runtime/webcontainer/proof.ts';
import { createWebContainer } from '../../../runtime/webcontainer/webcontainer.ts';
import { LabTerminal } from './lab-terminal.ts';

export interface ServiceCheckDefinition {
  readonly name: string;
  /**
   * Runs the check, and rejects if it fails. May resolve with a detail to show, such as the Node.js version.
   */
  run(signal: AbortSignal): Promise<string | void>;
  readonly advice: string;
  /** Whether later checks depend on this one, and are skipped if it fails. */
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

/** @param lastChapter chapter 5's program, with a score that prefers node-2 */
export function createServiceChecks(
  load: LoadAsset,
  lastChapter: Program,
): readonly ServiceCheckDefinition[] {
  const node = createWebContainer({ load });
  const lab = new LabTerminal(load);
  const sameAsInSandbox = async (program: Program | string, printed: RegExp): Promise<string> => {
    const sandbox = createSandbox({ load });
    return `${await expectSameRun(node, sandbox, program, printed).finally(() => sandbox.dispose())} events`;
  };
  return [
    {
      name: 'The server sends the headers',
      async run() {
        const why = await findUnsupportedReason();
        if (why) throw new Error(why);
        const byWorker = navigator.serviceWorker?.controller?.scriptURL.endsWith('?isolated');
        return byWorker ? 'added by the service worker' : undefined;
      },
      advice:
        'Serve the book over HTTPS, with the headers in the guide “Publish the book”. If your host can’t send them, open the Lab, add them with the service worker, and come back.',
      isNeeded: true,
    },
    {
      name: 'A WebContainer starts',
      run: async () => void (await pageContainer()),
      advice:
        'If the message names your key, follow “WebContainers” in the guide “Publish the book”. Otherwise, turn off content blockers, and look for errors from stackblitz.com in your browser’s console.',
      isNeeded: true,
    },
    {
      name: 'A program runs',
      async run(signal) {
        await node.boot(signal);
        const version = expectPrinted(await runToEnd(node, 'console.log(process.version);'), /^v\d+\S*$/);
        const why = node.whyPlain?.replace(/\s+/g, ' ').slice(0, 600);
        return `Node.js ${version}, on the ${why ? `plain path. The fast path failed: ${why}` : 'fast path'}`;
      },
      advice: `Close other tabs to free memory, and try again. If it still fails, readers get a Web Worker. ${REPORT}`,
      isNeeded: true,
    },
    {
      name: 'Its trace is the same as in a Web Worker',
      run: () => sameAsInSandbox(headline, /Running/),
      advice: `Build with PUBLIC_DEFAULT_RUNTIME=sandbox, because pictures may differ. ${REPORT}`,
    },
    {
      name: 'Steps 9 and 14 run with their YAML files',
      async run() {
        const policy = await sameAsInSandbox(buildCardText('validating-admission'), /pod\/nginx created/);
        return `${policy} and ${await sameAsInSandbox(buildCardText('score'), /nodes in use/)}`;
      },
      advice: `Build with PUBLIC_DEFAULT_RUNTIME=sandbox, because files or long messages get lost. ${REPORT}`,
    },
    {
      name: 'Chapter 5 runs with an edited score',
      run: async () => void (await sameAsInSandbox(lastChapter, /nginx → node-2.*Welcome to nginx!/s)),
      advice: `Build with PUBLIC_DEFAULT_RUNTIME=sandbox, because the chapters may give wrong results. ${REPORT}`,
    },
    {
      name: 'An error names its line',
      run: async () =>
        void expectPrinted(
          await runToEnd(node, "import '#engine';\n\nthrow new Error('here');"),
          /^here \(line 3\)$/,
        ),
      advice: `Programs still run, but errors may point to the wrong line. ${REPORT}`,
    },
    {
      name: 'An endless loop doesn’t block the next program',
      async run() {
        expectPrinted(await runToEnd(node, 'while (true);', { timeoutMs: 1_000 }), /^Stopped after 1 s/);
        expectPrinted(await runToEnd(node, "console.log('next');"), /^next$/);
      },
      advice: `After an endless loop, readers will have to reload the page. ${REPORT}`,
    },
    {
      name: 'A program reaches its own HTTP server',
      run: async () => void expectPrinted(await runToEnd(node, SERVER), /^42$/),
      advice: `Allow third-party cookies and service workers for this page, and try again. The book’s webhook servers need this. ${REPORT}`,
    },
    {
      name: 'A program uses a Request and a stream',
      run: async () => void expectPrinted(await runToEnd(node, STREAM), /^42$/),
      advice: `Build with PUBLIC_DEFAULT_RUNTIME=sandbox, because the chapters’ sequel needs these. ${REPORT}`,
    },
    {
      name: 'A program imports an npm package',
      async run(signal) {
        await installPackages(await pageContainer(), ['yaml'], () => {}, signal);
        expectPrinted(await runToEnd(node, PACKAGE), /^Pod$/);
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
      name: 'A pipe into grep works in the Lab',
      run: () => lab.type('kubectl get pods | grep nginx', /nginx +1\/1 +Running/),
      advice: `The rest of the Lab works, and readers can use pipes in the Playground. ${REPORT}`,
    },
    {
      name: 'kubectl exec works in the Lab',
      run: () => lab.type('kubectl exec nginx -- cat /etc/os-release', /PRETTY_NAME/),
      advice:
        'WebSockets fail in this WebContainer. The rest of the Lab works, and readers can use kubectl exec in the Playground.',
    },
  ];
}

/** Joins a step's program and its other files into the single text that a card holds. */
const buildCardText = (step: string): string =>
  Object.entries(cellFiles).reduce((card, [path, text]) => {
    const [, owner, file] = /cells\/\w+\/([\w-]+)(?:\.ts|\/(.+))$/.exec(path) ?? [];
    return owner === step ? withFile(card, file, withoutImportFolder(text, `./${step}/`)) : card;
  }, '');
