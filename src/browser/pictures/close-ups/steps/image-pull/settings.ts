/** Where step 19's controls write their values. */
import { flag } from '../../places/command.ts';
import { property } from '../../places/literal.ts';
import { type Places, unmarked } from '../../places/place.ts';

export const settings: Places = {
  image: flag('run nginx', '--image'),
  onNode: unmarked(property('images: {', 'node-1')),
};
