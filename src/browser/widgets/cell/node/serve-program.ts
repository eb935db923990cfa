/** Runs a program in the WebContainer as a server, so that a shell's `kubectl` and `curl` can reach its cluster. */
import type { WebContainer, WebContainerProcess } from '@webcontainer/api';
import type { LoadAsset } from '../../../../runtime/assets.ts';
import { NODE_RUN_TIMEOUT_MS, type Program } from '../../../../runtime/protocol.ts';
import { fileTree } from '../../../../runtime/webcontainer/file-tree.ts';
import { unlessLost } from '../../../../runtime/webcontainer/page-container.ts';
import { readUntilExit } from '../../../../runtime/webcontainer/process-output.ts';
import { projectContainer } from '../../../../runtime/webcontainer/project.ts';

/** The run before may need a moment to give back its ports. */
const TRIES = 5;
const PRINTED_CHARS_MAX = 2_000;

export interface Served {
  readonly container: WebContainer;
  /** The API server's address. */
  readonly url: string;
}

/** Rejects with an Error for the reader. */
export const serveProgram = (program: Program, load: LoadAsset, signal: AbortSignal): Promise<Served> =>
  unlessLost(serve(program, load, signal));

async function serve(program: Program, load: LoadAsset, signal: AbortSignal): Promise<Served> {
  const container = await projectContainer({ load }, ['engine', 'commands']);
  await container.mount(fileTree(program.files));
  for (let tries = 1; ; tries++) {
    const server = await container.spawn('node', ['bin/one-pod', program.entry]);
    signal.addEventListener('abort', () => server.kill(), { once: true });
    const { url, printed } = await listensOn(server);
    if (url) return { container, url };
    if (tries === TRIES || signal.aborted || !printed.includes('EADDRINUSE'))
      throw new Error(`The program didn’t start: ${printed}`);
  }
}

/** Resolves when the program has created its cluster, or has failed. */
function listensOn(server: WebContainerProcess): Promise<{ url?: string; printed: string }> {
  let printed = '';
  return new Promise((resolve) => {
    void readUntilExit(server, (text) => {
      printed = `${printed}${text}`.slice(-PRINTED_CHARS_MAX);
      // Without the line's end, the address may still be incomplete.
      const url = /the API server listens on (http:\S+)\s/.exec(printed)?.[1];
      if (url) resolve({ url, printed });
    }).then(() => resolve({ printed: printed.trim() }));
    const late = `It didn’t create a cluster within ${NODE_RUN_TIMEOUT_MS / 1000} s.`;
    setTimeout(() => resolve({ printed: `${printed}${late}` }), NODE_RUN_TIMEOUT_MS);
  });
}
