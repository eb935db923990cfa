/** Evaluates a built-in scheduler plugin's source with an optional edit, as if a reader had changed it. */
import { stripTypeScriptTypes } from 'node:module';
import * as engine from '../../src/index.ts';
import type { PluginOrFactory } from '../../src/plugin-api/scheduling/framework.ts';
import { pluginText, type SourceEdit } from './plugin-text.ts';

export function pluginFromFile(name: string, change?: SourceEdit): PluginOrFactory {
  const program = stripTypeScriptTypes(pluginText(name, change))
    .replace(/^import (\{[^}]*\}) from '#engine';/gm, 'const $1 = engine;')
    .replace(/^export /gm, '');
  return new Function('engine', `${program}\nreturn ${name};`)(engine) as PluginOrFactory;
}
