/** Decides whether to ask a reader before their files leave the browser, and about which of them. */
import type { Files } from '../../runtime/card-text.ts';
import { type Additions, additionsTo } from './additions.ts';
import { linesIn, type PasswordLine, passwordLines } from './password-lines.ts';

export type Way = 'link' | 'embed' | 'handout' | 'submission';

export interface Parcel {
  readonly way: Way;
  readonly files: Files;
  /** The book's own files. Nothing in them is asked about. */
  readonly known: readonly string[];
  /** The files that the reader may leave out, and the book's text that then takes their place. */
  readonly standIns?: Files;
  /** The files were written again without Secrets' values, so their lines have other numbers than the reader's. */
  readonly isCleaned?: boolean;
}

export interface AskedFile extends Additions {
  readonly name: string;
  readonly passwords: readonly PasswordLine[];
}

/** A reader who has typed this many lines still knows what's in them. */
const YAML_LINES_MAX = 5;

/** Empty if there's nothing to ask. An embed only holds settings, and a submission only goes to the instructor. */
export function filesToAskAbout({ way, files, known }: Parcel): AskedFile[] {
  const bookLines = linesIn(known);
  const all = Object.entries(files)
    .filter(([, text]) => !known.includes(text))
    .map(([name, text]) => ({
      name,
      ...additionsTo(name, text, known),
      passwords: passwordLines(text, bookLines),
    }));
  const withPasswords = all.filter(({ passwords }) => passwords.length > 0);
  if (way === 'embed' || way === 'submission') return withPasswords;
  const yamlLines = all.reduce((sum, file) => sum + file.yamlLines, 0);
  if (yamlLines <= YAML_LINES_MAX && !all.some(({ objects }) => objects > 0)) return withPasswords;
  return all.filter((file) => file.objects + file.yamlLines + file.passwords.length > 0);
}
