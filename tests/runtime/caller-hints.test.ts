import { describe, expect, test } from 'vitest';
import { runAtBuild } from '../../src/generator/programs/prerender.ts';
import { withCallerHint } from '../../src/runtime/host/forbidden-globals.ts';

test.each([
  ['program.ts', undefined, 'Use `await cluster.sleep'],
  ['program.ts', 'kube-scheduler binding default/web', 'state.handle.sleep'],
  ['score/plugin.ts', undefined, 'state.handle.sleep'],
  ['program.ts', 'webhook a.example.com', 'Use `await cluster.sleep'],
  ['webhook.ts', 'webhook a.example.com', 'Move the hook'],
  ['controller.ts', 'controller/web', 'requeueAfter'],
])(
  'the error for a timer in %s, called by %s, suggests an alternative that works there',
  (file, process, advice) => {
    const error = { name: 'NotAvailable', message: '', hint: "Use `await cluster.sleep('2s')`.", file };
    expect(withCallerHint(error, process).hint).toContain(advice);
  },
);

/** Runs a program that creates a Pod. Returns its output, with each error replaced by its hint. */
async function runCluster(options: string, webhookFile = ''): Promise<string[]> {
  const program = `import { Cluster } from '#engine';
    import * as imported from './webhook.ts';
    const cluster = new Cluster({ nodes: 1, ${options} });
    await cluster.kubectl('run nginx --image nginx');
    await cluster.sleep('9s');`;
  const files = { 'program.ts': program, 'webhook.ts': webhookFile };
  const { outputs } = await runAtBuild('program.ts', { program: { entry: 'program.ts', files } });
  return outputs.map((output) => (output.kind === 'error' ? `${output.error.hint}` : output.text));
}

const webhookWith = (body: string): string => `{
  name: 'a.example.com',
  rules: [{ operations: ['CREATE'], resources: ['pods'] }],
  async review() { ${body}; return { allowed: true }; },
}`;

/** For each kind of caller, runs a cluster in which that caller executes `body`. */
const runIn = {
  webhook: (body: string) =>
    runCluster('admission: { mutating: [imported.webhook] }', `export const webhook = ${webhookWith(body)};`),
  inlineWebhook: (body: string) => runCluster(`admission: { mutating: [${webhookWith(body)}] }`),
  controller: (body: string) =>
    runCluster(`controllers: [{ name: 'own', watch: 'Service', async reconcile() { ${body} } }]`),
  plugin: (body: string) =>
    runCluster(
      `scheduler: { plugins: [{ plugin: { name: 'Own', async filter(pod, node, state) { ${body} } } }] }`,
    ),
};

const TIMER = 'await new Promise((resolve) => setTimeout(resolve, 2000))';
/** Returns the piece of code in a hint that contains `word`. */
const codeIn = ([hint = '']: string[], word: string): string =>
  hint
    .match(/`.*?`/g)
    ?.find((code) => code.includes(word))
    ?.slice(1, -1) ?? expect.unreachable(hint);

describe('following the hint', { tags: ['slow'] }, () => {
  test.for([
    ['webhook', 'inlineWebhook'],
    ['plugin', 'plugin'],
  ] as const)('lets a %s wait', async ([caller, fixedCaller]) => {
    const wait = codeIn(await runIn[caller](TIMER), 'sleep');
    const output = await runIn[fixedCaller](
      `const start = Date.now(); ${wait}; console.log(Date.now() - start)`,
    );
    expect(output).toEqual(['2000']);
  });

  test('gets a controller called every two seconds', async () => {
    const result = codeIn(await runIn.controller(TIMER), 'requeueAfter');
    expect(await runIn.controller(`console.log('called'); return ${result}`)).toEqual(
      Array(5).fill('called'),
    );
  });

  test.for(['webhook', 'controller'] as const)('replaces a %s’s fetch with a constant', async (caller) => {
    expect(await runIn[caller]("await fetch('/team')")).toEqual([expect.stringContaining('in a constant')]);
    expect(await runIn[caller]("const team = 'web'; console.log(team)")).toEqual(['web']);
  });

  test('replaces a plugin’s fetch with a node’s label', async () => {
    const labels = codeIn(await runIn.plugin("await fetch('/os')"), 'labels');
    expect(await runIn.plugin(`console.log(${labels}['kubernetes.io/os'])`)).toEqual(['linux']);
  });

  test('replaces a WebSocket with kubectl, where the cluster is in scope', async () => {
    const command = codeIn(await runIn.inlineWebhook("new WebSocket('/pods')"), 'kubectl');
    expect(await runIn.inlineWebhook(`console.log((${command}).exitCode)`)).toEqual(['0']);
  });
});
