import {
  Cluster,
  compareSchedulers,
  display,
  readFile,
} from '#engine';
import { figures } from './filter/figures.ts';
import * as yours from './filter/plugin.ts';
import { plugin } from './filter/plugin.ts';

// plugin.ts doesn't have to export a weight.
const { weight = 1 } = { ...yours };
const plugins = [{ plugin, weight }];

// kubectl talks to this cluster. Each day has its own.
const cluster = new Cluster({ scheduler: { plugins } });

const comparison = await compareSchedulers({
  cluster: readFile('cluster.yaml'),
  scheduler: { plugins, config: readFile('scheduler.yaml') },
  figures,
});
display(comparison.findings);
