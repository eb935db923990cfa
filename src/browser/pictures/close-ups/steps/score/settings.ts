/** Where step 14's controls write their values. */
import { literal, property } from '../../places/literal.ts';
import type { Places } from '../../places/place.ts';
import { busyDay } from '../scheduling/day/setting.ts';

export const settings: Places = {
  busyDay,
  favorite: { ...literal('node.name === '), isSample: true },
  taintWeight: property("name: 'TaintToleration'", 'weight'),
  roomWeight: property("name: 'NodeResourcesFit'", 'weight'),
  yourWeight: property('const yours = {', 'weight'),
};
