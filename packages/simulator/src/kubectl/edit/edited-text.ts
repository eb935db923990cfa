/** The text that `kubectl edit` opens: kubectl's comment, and the objects. Source: k8s.io/kubectl/pkg/cmd/util/editor. */
import { goJson } from '../../api/encoding/go-values.ts';
import { CommandError } from '../errors/errors.ts';
import { parseDocuments } from '../resource/documents.ts';

/** An error from the last attempt to save, shown as a comment when the editor reopens. */
export interface EditReason {
  readonly head: string;
  readonly causes?: readonly string[];
}

const HEADER = `# Please edit the object below. Lines beginning with a '#' will be ignored,
# and an empty file will abort the edit. If an error occurs while saving this file will be
# reopened with the relevant failures.
#
`;

/** Formats the YAML comment at the top of the file: instructions, and any errors from the last save. */
export const formatEditHeader = (reasons: readonly EditReason[]): string =>
  HEADER + reasons.map(reasonText).join('');

function reasonText({ head, causes = [] }: EditReason): string {
  const lines = causes.map((cause) => `# * ${commented(cause)}\n`);
  return `# ${commented(head)}${causes.length > 0 ? ':' : ''}\n${lines.join('')}#\n`;
}

const commented = (text: string): string => text.trimEnd().replace(/\n(?!#)/g, '\n# ');

/** Removes the lines that contain only a comment. */
export const withoutComments = (text: string): string => text.replace(/^[^\S\n]*#.*(?:\n|$)/gm, '');

/** Normalizes the text, so that a comparison ignores comments and whitespace. */
export function normalizeEditedText(text: string): string {
  try {
    return goJson([...parseDocuments('', text)], '', true);
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    return withoutComments(text);
  }
}
