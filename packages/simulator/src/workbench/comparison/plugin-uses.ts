/**
 * Lists the extension points and weights of the reader's plugins, as a running scheduler has configured them.
 */
import { extensionPoints } from '../../scheduler/framework/extension-points.ts';
import type { Framework } from '../../scheduler/framework/framework-runtime.ts';
import type { DayOutcome } from './comparison.ts';

export type PluginUses = NonNullable<DayOutcome['plugins']>;

export const pluginUsesIn = (framework: Framework): PluginUses =>
  framework.plugins
    .filter(({ builtIn }) => !builtIn)
    .map(({ plugin: { name }, weight }) => ({
      name,
      points: extensionPoints
        .filter(([, , method]) => framework.pluginsAt(method).includes(name))
        .map(([, type]) => type.replace(/Plugin$/, '')),
      weight,
    }));
