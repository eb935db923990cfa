/** A program with the reader's clicks on the map in it. It's a program, too, so it works in every runtime. */
import type { Program } from '../../programs/protocol.ts';

/** A call to `cluster.etcd`, or a command that was typed at the prompt, and its time on the cluster's clock. */
export interface Click {
  readonly at: number;
  readonly method: string;
  readonly args: readonly unknown[];
}

/** How long the cluster runs on after the last click, so that there's time for an election. */
const AFTERMATH = '4s';

/** @param cluster which of the program's clusters is on the map, counted from 1 */
export function withClicks(program: Program, cluster: number, clicks: readonly Click[]): Program {
  const { entry, files } = program;
  const folder = entry.slice(0, entry.lastIndexOf('/') + 1);
  const prologue = `import { host } from '#engine';

const clicks = ${JSON.stringify(clicks)};
const { clusterCreated } = host;
let clusters = 0;
export const mapClicks = [];

host.clusterCreated = (cluster) => {
  clusterCreated(cluster);
  if (++clusters !== ${cluster}) return;
  const calls = clicks.map(async ({ at, method, args }) => {
    await cluster.until({ time: at });
    await (method === 'kubectl' ? cluster : cluster.etcd)[method](...args);
  });
  mapClicks.push(Promise.all(calls).then(() => cluster.sleep('${AFTERMATH}')));
};
`;
  return {
    files: {
      ...files,
      [`${folder}clicks.ts`]: prologue,
      // The import shares the first line, so that errors keep their line numbers.
      [entry]: `import { mapClicks } from './clicks.ts'; ${files[entry]}\nawait Promise.all(mapClicks);\n`,
    },
    entry,
  };
}
