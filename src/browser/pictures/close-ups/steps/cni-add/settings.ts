/** Locates the values in the lesson's files that the CNI picture's controls change. */
import { between, flag } from '../../places/command.ts';
import { oneOf } from '../../places/lines.ts';
import { type Places, unmarked } from '../../places/place.ts';

export const settings: Places = {
  image: unmarked(flag('run nginx', '--image')),
  link: unmarked(between('ip link set $cable ', '\n')),
  tool: unmarked(oneOf({ 'curl -sSI': 'curl -sSI', 'ping -c 1': 'ping -c 1' })),
};
