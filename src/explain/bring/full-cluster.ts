/** The program that runs the chapters' admission.ts and scheduler.ts on the detailed engine. */
import type { Program } from '../../runtime/protocol.ts';
import { wrapFile } from './wrap-file.ts';
import type { BringableFile } from './wrappers.ts';

export type BringableFiles = Readonly<Record<BringableFile, string>>;

/**
 * Sends chapter 3's two Pods to step 14's nodes. Those have as much room as in the chapter, so that the reader's
 * `score` returns the points that they know. With the usual room for 110 Pods, even the book's
 * file would send redis to node-2.
 */
const PROGRAM = `import { Cluster } from '#engine';
import { plugin, weight } from './plugin.ts';
import { webhook } from './webhook.ts';

const spot = { key: 'example.com/spot', effect: 'PreferNoSchedule' };
const cluster = new Cluster({
  nodes: [
    { name: 'node-1', pods: '5', cpu: '2', memory: '24Gi' },
    { name: 'node-2', pods: '2', cpu: '1', labels: { disk: 'ssd' } },
    { name: 'node-3', pods: '3', cpu: '2', labels: { disk: 'hdd' }, taints: [spot] },
  ],
  admission: { mutating: [webhook] },
  scheduler: { plugins: [{ plugin, weight }] },
});
await cluster.kubectl('run nginx --image nginx');
await cluster.sleep('5s');
await cluster.kubectl('run redis --image redis --labels team=data');
await cluster.sleep('10s');`;

/** Builds the program for two files. Throws if one of them can't be wrapped. */
export function buildFullClusterProgram(files: BringableFiles, book: BringableFiles): Program {
  const wrap = (file: BringableFile): string => {
    const wrapped = wrapFile(file, files[file], book[file]);
    if ('obstacle' in wrapped) throw new Error(wrapped.obstacle);
    return wrapped.code;
  };
  return {
    entry: 'cluster.ts',
    files: { 'cluster.ts': PROGRAM, 'webhook.ts': wrap('admission.ts'), 'plugin.ts': wrap('scheduler.ts') },
  };
}
