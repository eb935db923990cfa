import {
  Cluster,
  compareSchedulers,
  display,
  readFile,
} from '#engine';
import { figures } from './score/figures.ts';
import * as yours from './score/plugin.ts';

// The weight in plugin.ts replaces this one.
const defaults = { weight: 3 };
const plugins = [{ ...defaults, ...yours }];

// kubectl talks to this cluster. Each day has its own.
const cluster = new Cluster({ scheduler: { plugins } });

const comparison = await compareSchedulers({
  cluster: readFile('cluster.yaml'),
  scheduler: { plugins, config: readFile('scheduler.yaml') },
  figures,
});
display(comparison.findings);
