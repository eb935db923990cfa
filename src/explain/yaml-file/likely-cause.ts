/** Mistakes in how YAML is written, which the parser either accepts or blames on something else. */
import type { FileFormat, LikelyCause, OffsetProblem } from './file-format.ts';

const causes: readonly LikelyCause[] = [
  [/^\{\\rtf/, 'This is an RTF file. Save it as plain text.'],
  [/^(```|~~~)/m, 'This line is a code fence from Markdown. Delete it, and the one at the other end.'],
  [
    /^ *(-|[\w-]+:)?\u00a0/m,
    'This line has no-break spaces, as text from a web page often does. Use ordinary spaces.',
  ],
  [/^ *\t/m, 'This line is indented with a tab. YAML needs spaces.'],
];

/**
 * Looks for a common reason why a file that seems right is rejected, such as a tab in its indentation.
 * @param offset where the parser gave up. Later lines aren't searched.
 */
export function findLikelyCause(format: FileFormat, text: string, offset: number): OffsetProblem | undefined {
  const read = text.slice(0, `${text}\n`.indexOf('\n', offset + 1) + 1);
  for (const [pattern, message] of [...causes, ...(format.likelyCauses ?? [])]) {
    const match = pattern.exec(read);
    if (match) return [match.index, message];
  }
  return undefined;
}
