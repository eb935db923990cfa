/** Where step 14's controls write their values. */
import { literal, property } from '../../places/literal.ts';
import type { Places } from '../../places/place.ts';

/** The workbench has these, too. */
export const pluginSettings: Places = {
  favorite: { ...literal('node.name === '), isSample: true },
  yourWeight: property('const yours = {', 'weight'),
};

export const settings: Places = {
  ...pluginSettings,
  taintWeight: property("name: 'TaintToleration'", 'weight'),
  roomWeight: property("name: 'NodeResourcesFit'", 'weight'),
};
