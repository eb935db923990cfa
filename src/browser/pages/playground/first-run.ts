import type { RunRequest } from '../../state/run/run.ts';
import { APPROVED } from '../../state/run/run.ts';
import type { PlaygroundManifest } from '../../state/terminal/playground-manifest.ts';
import sampleApp from './sample-app.ts?raw';

const EMPTY_CLUSTER = `import { Cluster } from '#engine';

const cluster = new Cluster({ kubeSystem: true });
await cluster.sleep('0s');
`;

/**
 * Builds a program that recreates the cluster on which the title page's story ran the reader's manifest. The
 * cluster's options and objects are embedded as JSON, so they can't inject code.
 */
function buildProgramWithAssumptions({ options, objects }: PlaygroundManifest): string {
  const files = { 'assumed.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects }) };
  return `import { Cluster } from '#engine';

const cluster = new Cluster(${JSON.stringify({ kubeSystem: true, ...options })});
${objects.length > 0 ? `await cluster.kubectl('apply -f assumed.json', ${JSON.stringify({ files })});` : ''}
await cluster.sleep('1s');
`;
}

const runOf = (text: string): RunRequest => ({
  program: { files: { 'cluster.ts': text }, entry: 'cluster.ts' },
  purpose: 'terminal',
  origin: APPROVED,
  title: 'a new cluster',
  isClusterTitle: true,
});

/**
 * Returns the run for the "New cluster" button. Unlike the clusters in the book's steps, this one has the
 * objects that kubeadm puts in kube-system.
 */
export const emptyRun = (brought?: PlaygroundManifest | null): RunRequest =>
  runOf(brought ? buildProgramWithAssumptions(brought) : EMPTY_CLUSTER);

/**
 * Returns the Playground's first run. It deploys a sample app, unless the reader brought a manifest from the
 * story.
 */
export const playgroundRun = (brought?: PlaygroundManifest | null): RunRequest =>
  brought ? emptyRun(brought) : runOf(sampleApp);
