/** Runs a program in the WebContainer as a server, so that a shell's `kubectl` and `curl` can reach its cluster. */
import type { WebContainer } from '@webcontainer/api';
import type { LoadAsset } from '../../../../runtime/assets.ts';
import { NODE_RUN_TIMEOUT_MS, type Program } from '../../../../runtime/protocol.ts';
import { serveCluster } from '../../../../runtime/webcontainer/cluster-server.ts';
import { fileTree } from '../../../../runtime/webcontainer/file-tree.ts';
import { rejectIfContainerLost } from '../../../../runtime/webcontainer/page-container.ts';
import { projectContainer } from '../../../../runtime/webcontainer/project.ts';

/**
 * How many times to try starting the server, because the previous run may not have released its ports yet.
 */
const TRIES = 5;
const PRINTED_CHARS_MAX = 2_000;

export interface ServedProgram {
  readonly container: WebContainer;
  /** The API server's address. */
  readonly url: string;
}

/**
 * Starts the program, and resolves once its API server is listening. Rejects with a message that can be shown
 * to the reader.
 */
export const serveProgram = (
  program: Program,
  load: LoadAsset,
  signal: AbortSignal,
): Promise<ServedProgram> => rejectIfContainerLost(serve(program, load, signal));

async function serve(program: Program, load: LoadAsset, signal: AbortSignal): Promise<ServedProgram> {
  const container = await projectContainer({ load }, ['engine', 'commands']);
  await container.mount(fileTree(program.files));
  for (let tries = 1; ; tries++) {
    let printed = '';
    const server = await serveCluster(container, program.entry, (text) => {
      printed = `${printed}${text}`.slice(-PRINTED_CHARS_MAX);
    });
    signal.addEventListener('abort', () => void server.stop(), { once: true });
    const notStarted = (why = ''): Error => new Error(`The program didn’t start: ${(printed + why).trim()}`);
    const url = await new Promise<string | undefined>((resolve, reject) => {
      void server.url.then(resolve);
      const late = `It didn’t create a cluster within ${NODE_RUN_TIMEOUT_MS / 1000} s.`;
      setTimeout(() => reject(notStarted(late)), NODE_RUN_TIMEOUT_MS);
    });
    if (url) return { container, url };
    // Node.js prints EADDRINUSE if a server that the program itself creates can't bind its port.
    const isPortTaken = (await server.exit).isPortTaken || printed.includes('EADDRINUSE');
    if (tries === TRIES || signal.aborted || !isPortTaken) throw notStarted();
  }
}
