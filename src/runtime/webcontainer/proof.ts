/** Runs are deterministic, so a WebContainer that works gives the same trace and output as the sandbox. */
import { programOfText } from '../card-text.ts';
import { type CellRuntime, NODE_RUN_TIMEOUT_MS, type Output, type RunOptions } from '../protocol.ts';

/** A card with three files. Its hook awaits, because the engine needs microtasks to finish between tasks. */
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

/** Rejects with the first difference. */
export async function prove(container: CellRuntime, sandbox: CellRuntime): Promise<void> {
  await expectSameRun(container, sandbox, PROOF, /Running.*team=web/);
}

/** Resolves with the number of events, or rejects with the first difference. */
export async function expectSameRun(
  container: CellRuntime,
  sandbox: CellRuntime,
  card: string,
  printed: RegExp,
): Promise<number> {
  const theirs = await runToEnd(container, card, { isLikeSandbox: true });
  const ours = await runToEnd(sandbox, card);
  for (const run of [ours, theirs]) expectPrinted(run, printed);
  const longer = ours.events.length > theirs.events.length ? ours : theirs;
  const at = longer.events.findIndex((_event, index) => ours.events[index] !== theirs.events[index]);
  if (at >= 0) throw new Error(`Event ${at + 1} is ${theirs.events[at]} instead of ${ours.events[at]}.`);
  if (ours.printed !== theirs.printed)
    throw new Error(`It printed ${theirs.printed} instead of ${ours.printed}`);
  return ours.events.length;
}

interface Ran {
  readonly printed: string;
  /** Each as JSON. */
  readonly events: readonly string[];
}

export async function runToEnd(
  runtime: CellRuntime,
  card: string,
  options: Partial<RunOptions> = {},
): Promise<Ran> {
  const lines: string[] = [];
  const run = runtime.run(programOfText(card, 'check.ts'), {
    timeoutMs: NODE_RUN_TIMEOUT_MS,
    ...options,
    onMessage: (message) => message.type === 'output' && lines.push(textOf(message.output)),
  });
  await run.exit;
  // A question has no time limit of its own.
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

export function expectPrinted({ printed }: Ran, pattern: RegExp): string {
  if (!pattern.test(printed)) throw new Error(`The program printed: ${printed || 'nothing'}`);
  return printed;
}
