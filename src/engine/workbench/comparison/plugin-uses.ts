/** How a scheduler runs the reader's plugins, once their factories and its configuration have had their say. */
import { points } from '../../scheduler/framework/extension-points.ts';
import type { Framework } from '../../scheduler/framework/framework-runtime.ts';
import type { DayOutcome } from './comparison.ts';

export type PluginUses = NonNullable<DayOutcome['plugins']>;

export const pluginUsesIn = (framework: Framework): PluginUses =>
  framework.plugins
    .filter(({ builtIn }) => !builtIn)
    .map(({ plugin: { name }, weight }) => ({
      name,
      points: points
        .filter(([, , method]) => framework.pluginsAt(method).includes(name))
        .map(([, type]) => type.replace(/Plugin$/, '')),
      weight,
    }));
