/** The programs in the Lab. Each one creates a cluster, which the Lab then keeps running. */
import addTeam from '../../../../content/cells/gate/add-team.ts?raw';
import quietNodes from '../../../../content/cells/handoff/prefer-quiet-nodes.ts?raw';
import cluster from '../../../../content/cells/lab/cluster.ts?raw';

/** Each program's source code, by file name. */
export const programs: Readonly<Record<string, string>> = {
  'cluster.ts': cluster.trimEnd(),
  'add-team.ts': addTeam.trimEnd(),
  'prefer-quiet-nodes.ts': quietNodes.trimEnd(),
};
