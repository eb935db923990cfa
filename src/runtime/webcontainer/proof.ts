/**
 * Checks that a WebContainer works. Runs are deterministic, so it must give the same trace and output as the
 * sandbox.
 */
import { programOfText } from '../card-text.ts';
import {
  type CellRuntime,
  NODE_RUN_TIMEOUT_MS,
  type Output,
  type Program,
  type RunOptions,
} from '../protocol.ts';

/**
 * The test program, in three files. Its hook awaits, to check that microtasks finish between tasks, as the
 * engine requires.
 */
const PROOF = `import { Cluster, display } from '#engine';
import { webhook } from './webhook.ts';
const cluster = new Cluster({ admission: { mutating: [webhook] } });
await cluster.kubectl('apply -f pod.yaml');
await cluster.until({ pod: 'nginx', phase: 'Running' });
display((await cluster.kubectl('get pods -o wide --show-labels')).stdout);
//# file=webhook.ts
export const webhook = {
  name: 'proof.example.com',
  rules: [{ operations: ['CREATE'], resources: ['pods'] }],
  async review() {
    const value = await Promise.resolve({ team: 'web' });
    return { allowed: true, patch: [{ op: 'add', path: '/metadata/labels', value }] };
  },
};
//# file=pod.yaml
apiVersion: v1
kind: Pod
metadata: { name: nginx }
spec: { containers: [{ name: nginx, image: nginx }] }`;

/** Runs the test program in both runtimes, and rejects with the first difference. */
export async function verifyContainer(container: CellRuntime, sandbox: CellRuntime): Promise<void> {
  await expectSameRun(container, sandbox, PROOF, /Running.*team=web/);
}

/**
 * Runs a program or a card's text in both runtimes. Resolves to the number of events, or rejects with the first
 * difference.
 */
export async function expectSameRun(
  container: CellRuntime,
  sandbox: CellRuntime,
  program: Program | string,
  printed: RegExp,
): Promise<number> {
  const actual = await runToEnd(container, program, { isLikeSandbox: true });
  const expected = await runToEnd(sandbox, program);
  for (const run of [expected, actual]) expectPrinted(run, printed);
  const longer = expected.events.length > actual.events.length ? expected : actual;
  const at = longer.events.findIndex((_event, index) => expected.events[index] !== actual.events[index]);
  if (at >= 0) throw new Error(`Event ${at + 1} is ${actual.events[at]} instead of ${expected.events[at]}.`);
  if (expected.printed !== actual.printed)
    throw new Error(`It printed ${actual.printed} instead of ${expected.printed}`);
  return expected.events.length;
}

interface FinishedRun {
  readonly printed: string;
  /** The trace's events, each as JSON. */
  readonly events: readonly string[];
}

export async function runToEnd(
  runtime: CellRuntime,
  program: Program | string,
  options: Partial<RunOptions> = {},
): Promise<FinishedRun> {
  const lines: string[] = [];
  const run = runtime.run(typeof program === 'string' ? programOfText(program, 'check.ts') : program, {
    timeoutMs: NODE_RUN_TIMEOUT_MS,
    ...options,
    onMessage: (message) => message.type === 'output' && lines.push(textOf(message.output)),
  });
  await run.exit;
  // `ask` has no timeout, so kill the run if it doesn't answer.
  const timer = setTimeout(() => run.kill(), NODE_RUN_TIMEOUT_MS);
  const trace = await run.ask({ from: 0, to: Number.MAX_SAFE_INTEGER });
  clearTimeout(timer);
  run.kill();
  return { printed: lines.join('\n'), events: (trace?.events ?? []).map((event) => JSON.stringify(event)) };
}

function textOf(output: Output): string {
  if (output.kind !== 'error') return output.text;
  const { message, line } = output.error;
  return line === undefined ? message : `${message} (line ${line})`;
}

export function expectPrinted({ printed }: FinishedRun, pattern: RegExp): string {
  if (!pattern.test(printed)) throw new Error(`The program printed: ${printed || 'nothing'}`);
  return printed;
}
