/** Where step 19's controls write their values. */
import { flag } from '../../places/command.ts';
import { property } from '../../places/literal.ts';
import type { Places } from '../../places/place.ts';

export const settings: Places = {
  image: flag('run nginx', '--image'),
  onNode: property('images: {', 'node-1'),
};
