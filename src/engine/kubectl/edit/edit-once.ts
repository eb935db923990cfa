/**
 * Opens an object in the editor once, without saving it to the server. Used by `create --edit` and `apply
 * edit-last-applied`.
 */

import { toYaml } from '../../api/encoding/yaml.ts';
import type { KubeObject } from '../../api/object.ts';
import { ExitError } from '../errors/errors.ts';
import { sorted } from '../printers/sorted-entries.ts';
import type { Session } from '../session.ts';
import { objectsIn, preserved } from './edit.ts';
import { headerOf } from './edited-text.ts';
import { openInEditor } from './editor.ts';
export async function editOnce(session: Session, object: KubeObject): Promise<KubeObject> {
  const edited = await openInEditor(session, headerOf([]) + toYaml(object), '.yaml');
  try {
    const [changed] = objectsIn(edited.text);
    if (changed) return sorted({ ...changed, metadata: { ...changed.metadata } }) as KubeObject;
  } catch (error) {
    throw preserved(session, edited, error);
  }
  session.stderr += 'Edit cancelled, saved file was empty.\n';
  throw new ExitError(0);
}
