/** Where step 1's controls write their values. */
import { between, flag } from '../../places/command.ts';
import { runFlags } from '../../places/lists.ts';
import type { Places } from '../../places/place.ts';

export const settings: Places = {
  name: between('run ', ' '),
  image: flag('run ', '--image'),
  flags: runFlags,
};
