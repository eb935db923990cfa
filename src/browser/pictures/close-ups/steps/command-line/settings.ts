/** Locates the parts of the lesson's `kubectl run` command that the picture's controls change. */
import { between, flag } from '../../places/command.ts';
import { runFlags } from '../../places/lists.ts';
import type { Places } from '../../places/place.ts';

export const settings: Places = {
  name: between('run ', ' '),
  image: flag('run ', '--image'),
  flags: runFlags,
};
