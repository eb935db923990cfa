/** Where step 14's controls write their values. */
import { literal } from '../../places/literal.ts';
import type { Places } from '../../places/place.ts';
import { busyDay } from '../scheduling/day/setting.ts';

export const settings: Places = {
  busyDay,
  favorite: literal('node.name === '),
  taintWeight: literal("'TaintToleration', weight: "),
  roomWeight: literal("'NodeResourcesFit', weight: "),
  yourWeight: literal("'Yours', weight: "),
};
