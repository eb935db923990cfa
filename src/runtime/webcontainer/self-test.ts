/** Checks whether a way of running programs (fast-path.ts or plain-path.ts) works in this WebContainer. */
import type { WebContainer } from '@webcontainer/api';
import { fileTree } from './file-tree.ts';
import { folderOf } from './lines.ts';
import type { NodeRunner, ProcessExit } from './node-path.ts';

const ENTRY = 'self-test.ts';
/**
 * The length of the test messages in both directions. It exceeds a terminal's line limit of 4,095 characters.
 */
const LONG = 6_000;
export const SELF_TEST_PRINTS = 'é'.repeat(LONG);
/** The test program. Its kubectl command exercises the engine's event loop and lazy loading. */
export const SELF_TEST_PROGRAM = `import { Cluster } from '#engine';
const { exitCode, stderr } = await new Cluster().kubectl('get nodes');
if (exitCode !== 0) throw new Error(stderr);
console.log('${SELF_TEST_PRINTS}');`;

interface SelfTestOptions {
  readonly run: number;
  readonly timeoutMs: number;
  /** Whether to replace the globals first, as for a program that must behave as in the sandbox. */
  readonly isLikeSandbox: boolean;
}

/** Runs the test program. Resolves to an error message, or to undefined on success. */
export async function selfTest(
  container: WebContainer,
  runner: NodeRunner,
  { run, timeoutMs, isLikeSandbox }: SelfTestOptions,
): Promise<string | undefined> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const failure = await new Promise<string | undefined>((resolve) => {
    let problem: string | undefined = 'Node.js lost the output of a program.';
    const exited = ({ exitCode, printed }: ProcessExit): void =>
      resolve(`Node.js exited with code ${exitCode}. ${printed}`.trim());
    timer = setTimeout(resolve, timeoutMs, `Node.js didn’t answer within ${timeoutMs / 1000} s.`);
    void runner.exit.then(exited);
    runner.subscribe(run, (received) => {
      if (received.type === 'exited') exited(received);
      if (received.type !== 'message') return;
      if (received.message.type === 'ended') resolve(problem);
      if (received.message.type !== 'output') return;
      const { output } = received.message;
      if (output.kind === 'error') problem = `Node.js couldn’t run a program: ${output.error.message}`;
      else if (output.text === SELF_TEST_PRINTS) problem = undefined;
    });
    const start = { type: 'run', run, files: [ENTRY], entry: ENTRY, isBeside: false, isLikeSandbox } as const;
    const padded = { ...start, padding: 'x'.repeat(LONG) };
    container.mount(fileTree({ [`${folderOf(run)}/${ENTRY}`]: SELF_TEST_PROGRAM })).then(
      () => runner.send(padded),
      (error: unknown) => resolve(`Its files couldn’t be written: ${error}`),
    );
  });
  clearTimeout(timer);
  runner.send({ type: 'kill', run });
  runner.unsubscribe(run);
  return failure;
}
