import { BOOK_RUN_TIMEOUT_MS } from '../../../runtime/protocol.ts';
import type { RunRequest } from '../../state/run/run.ts';
import type { Brought } from '../../state/terminal/brought-manifest.ts';

const PLAYGROUND_PROGRAM = `import { Cluster } from '#engine';

const cluster = new Cluster({ kubeSystem: true });
await cluster.sleep('0s');
`;

/** The same with what the story has assumed. It's in the program as JSON, so it stays data. */
function fittedProgram({ options, objects }: Brought): string {
  const files = { 'assumed.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects }) };
  return `import { Cluster } from '#engine';

const cluster = new Cluster(${JSON.stringify({ kubeSystem: true, ...options })});
${objects.length > 0 ? `await cluster.kubectl('apply -f assumed.json', ${JSON.stringify({ files })});` : ''}
await cluster.sleep('1s');
`;
}

/** The Playground's cluster. Unlike the ones in the book's steps, it has what kubeadm puts in kube-system. */
export const playgroundRun = (brought?: Brought | null): RunRequest => ({
  program: {
    files: { 'cluster.ts': brought ? fittedProgram(brought) : PLAYGROUND_PROGRAM },
    entry: 'cluster.ts',
  },
  origin: 'prompt',
  title: 'a new cluster',
  timeoutMs: BOOK_RUN_TIMEOUT_MS,
});
