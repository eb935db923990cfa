/** Decides which files a reader has to confirm before sharing them, because they may hold private data. */
import type { Files } from '../../runtime/card-text.ts';
import { type Additions, countAdditions } from './additions.ts';
import { findPasswordLines, linesIn, type PasswordLine } from './password-lines.ts';

export type ShareMethod = 'link' | 'embed' | 'handout' | 'submission';

export interface ShareRequest {
  readonly way: ShareMethod;
  readonly files: Files;
  /** The texts of the book's own files, whose lines never need confirmation. */
  readonly known: readonly string[];
  /** The files that the reader may omit, each with the book's text that would replace it. */
  readonly standIns?: Files;
  /**
   * Whether the files were rewritten without Secrets' values, so that their line numbers differ from the
   * reader's.
   */
  readonly isCleaned?: boolean;
}

export interface FileToConfirm extends Additions {
  readonly name: string;
  readonly passwords: readonly PasswordLine[];
}

/** How many added lines of YAML can be shared without confirmation. A reader still knows what's in so few. */
const YAML_LINES_MAX = 5;

/**
 * Returns the files that need confirmation. Embeds and submissions are only checked for passwords, because an
 * embed only holds settings, and a submission only goes to the instructor.
 */
export function findFilesToConfirm({ way, files, known }: ShareRequest): FileToConfirm[] {
  const bookLines = linesIn(known);
  const all = Object.entries(files)
    .filter(([, text]) => !known.includes(text))
    .map(([name, text]) => ({
      name,
      ...countAdditions(name, text, known),
      passwords: findPasswordLines(text, bookLines),
    }));
  const withPasswords = all.filter(({ passwords }) => passwords.length > 0);
  if (way === 'embed' || way === 'submission') return withPasswords;
  const yamlLines = all.reduce((sum, file) => sum + file.yamlLines, 0);
  if (yamlLines <= YAML_LINES_MAX && !all.some(({ objects }) => objects > 0)) return withPasswords;
  return all.filter((file) => file.objects + file.yamlLines + file.passwords.length > 0);
}

/** Returns the names of the changed files that are shared along with those that need confirmation. */
export const listOtherChangedFiles = (
  { files, known }: ShareRequest,
  confirmed: readonly FileToConfirm[],
): string[] =>
  Object.entries(files)
    .filter(
      ([name, text]) => text !== '' && !known.includes(text) && !confirmed.some((file) => file.name === name),
    )
    .map(([name]) => name);
