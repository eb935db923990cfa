import {
  Cluster,
  compareSchedulers,
  display,
  readFile,
} from '#engine';
import { figures } from './filter/figures.ts';
import * as yours from './filter/plugin.ts';

const plugins = [yours];

// kubectl talks to this cluster. Each day has its own.
const cluster = new Cluster({ scheduler: { plugins } });

const comparison = await compareSchedulers({
  cluster: readFile('cluster.yaml'),
  scheduler: { plugins, config: readFile('scheduler.yaml') },
  figures,
});
display(comparison.findings);
