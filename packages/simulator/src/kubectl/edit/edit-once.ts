/**
 * Opens an object in the editor once, without saving it to the server. Used by `create --edit` and `apply
 * edit-last-applied`.
 */

import { toYaml } from '../../api/encoding/yaml.ts';
import type { KubeObject } from '../../api/object.ts';
import { withSortedKeys } from '../../api/sorted-keys.ts';
import { ExitError } from '../errors/errors.ts';
import type { Session } from '../session.ts';
import { parseEditedObjects, preserveEdits } from './edit.ts';
import { formatEditHeader } from './edited-text.ts';
import { openInEditor } from './editor.ts';
export async function editOnce(session: Session, object: KubeObject): Promise<KubeObject> {
  const edited = await openInEditor(session, formatEditHeader([]) + toYaml(object), '.yaml');
  try {
    const [changed] = parseEditedObjects(edited.text);
    if (changed) return withSortedKeys({ ...changed, metadata: { ...changed.metadata } }) as KubeObject;
  } catch (error) {
    throw preserveEdits(session, edited, error);
  }
  session.stderr += 'Edit cancelled, saved file was empty.\n';
  throw new ExitError(0);
}
