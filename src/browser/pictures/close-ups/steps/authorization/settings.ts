/** Locates the values in the lesson's files that the authorization picture's controls change. */
import { flag } from '../../places/command.ts';
import { block } from '../../places/field.ts';
import { literal } from '../../places/literal.ts';
import { type Places, unmarked } from '../../places/place.ts';

export const settings: Places = {
  creator: unmarked(flag('-f pod.yaml', '--as')),
  usesSecret: unmarked(block('pod.yaml', 'spec.containers.0.envFrom', '[{ secretRef: { name: db } }]')),
  question: literal('display(await cluster.kubectl(', { below: 'cluster.until(' }),
};
