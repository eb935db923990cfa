import { Cluster, display } from '#engine';

// The picture's controls change these settings.
const request: string = 'plain';
const stopped: string[] = [];

const onNode1 = '{"spec":{"nodeName":"node-1"}}';
const flags: Record<string, string> = {
  plain: '--image nginx',
  typo: '--image ngnix',
  dryRun: '--image nginx --dry-run=server',
  node: `--image nginx --overrides '${onNode1}'`,
};

const cluster = new Cluster();
for (const component of stopped) await cluster.stop(component);

const command = `run nginx ${flags[request]}`;
const run = await cluster.kubectl(command);
display(run.stdout + run.stderr);

await cluster.sleep('5s');
const get = await cluster.kubectl('get pods');
display(`Five seconds later:\n${get.stdout + get.stderr}`);
