/** What captions and drawings call the reader's scheduler plugins. */
import { TICKED_PLUGIN_NAMES } from '../../../../../explain/step-rules.ts';

/** Whether the book chose a plugin's name. A plugin from another step is renamed, so that names stay unique. */
export const hasBookName = (plugin: string): boolean =>
  ['Yours', TICKED_PLUGIN_NAMES.filter, TICKED_PLUGIN_NAMES.score].includes(plugin);

export const longNameOf = (plugin: string): string => (hasBookName(plugin) ? 'Your plugin' : plugin);
