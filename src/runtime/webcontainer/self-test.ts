/** Finds out whether a path works in this WebContainer, by running a short program on it. */
import type { WebContainer } from '@webcontainer/api';
import { fileTree } from './file-tree.ts';
import { folderOf } from './lines.ts';
import type { Exit, NodePath } from './node-path.ts';

const ENTRY = 'self-test.ts';
/** Messages can be longer than the 4,095 characters that a terminal keeps of a line, in either direction. */
const LONG = 6_000;
export const SELF_TEST_PRINTS = 'é'.repeat(LONG);
/** The command needs the engine's event loop, and parts that load on demand. */
export const SELF_TEST_PROGRAM = `import { Cluster } from '#engine';
const { exitCode, stderr } = await new Cluster().kubectl('get nodes');
if (exitCode !== 0) throw new Error(stderr);
console.log('${SELF_TEST_PRINTS}');`;

/** Resolves with what went wrong, or with undefined if the path works. */
export async function selfTest(
  container: WebContainer,
  path: NodePath,
  { run, timeoutMs }: { readonly run: number; readonly timeoutMs: number },
): Promise<string | undefined> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const failure = await new Promise<string | undefined>((resolve) => {
    let wrong: string | undefined = 'Node.js lost the output of a program.';
    const exited = ({ exitCode, printed }: Exit): void =>
      resolve(`Node.js exited with code ${exitCode}. ${printed}`.trim());
    timer = setTimeout(resolve, timeoutMs, `Node.js didn’t answer within ${timeoutMs / 1000} s.`);
    void path.exit.then(exited);
    path.follow(run, (said) => {
      if (said.type === 'exited') exited(said);
      if (said.type !== 'message') return;
      if (said.message.type === 'ended') resolve(wrong);
      if (said.message.type !== 'output') return;
      const { output } = said.message;
      if (output.kind === 'error') wrong = `Node.js couldn’t run a program: ${output.error.message}`;
      else if (output.text === SELF_TEST_PRINTS) wrong = undefined;
    });
    const start = { type: 'run', run, files: [ENTRY], entry: ENTRY, isBeside: false } as const;
    const padded = { ...start, padding: 'x'.repeat(LONG) };
    container.mount(fileTree({ [`${folderOf(run)}/${ENTRY}`]: SELF_TEST_PROGRAM })).then(
      () => path.send(padded),
      (error: unknown) => resolve(`Its files couldn’t be written: ${error}`),
    );
  });
  clearTimeout(timer);
  path.send({ type: 'kill', run });
  path.forget(run);
  return failure;
}
