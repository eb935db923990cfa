/** Locates the values in the lesson's files that the authentication picture's controls change. */
import { between } from '../../places/command.ts';
import { field } from '../../places/field.ts';
import { type Places, unmarked } from '../../places/place.ts';

export const settings: Places = {
  name: unmarked(between('CN=', '\n')),
  issuer: between('issuer=CN=', '\n'),
  user: unmarked(field('users.yaml', 'contexts.0.context.user')),
};
