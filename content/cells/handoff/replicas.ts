import { Cluster, display } from '#engine';

const cluster = new Cluster({ nodes: 3 });

// Runs a command, waits, and prints each replica's node.
async function after(command: string) {
  await cluster.kubectl(command);
  await cluster.sleep('1m');
  const { stdout } = await cluster.kubectl(
    'get pods -o jsonpath={..nodeName}',
  );
  const nodes = stdout.split(' ').sort().join(' ');
  display(`${command}:\n  ${nodes}`);
}

// node-3 opens later, like a new node.
await cluster.kubectl('cordon node-3');
await after('apply -f web.yaml');
await after('uncordon node-3');
await after('rollout restart deployment web');
