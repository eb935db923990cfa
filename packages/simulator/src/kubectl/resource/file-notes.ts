/**
 * Adds hints for problems that come from how a file was saved or pasted, such as a no-break space. The real
 * kubectl doesn't name these causes, and most of them are invisible in an editor.
 */
import { findUnreadableLine } from '../../api/encoding/file-text.ts';
import { findPastedInYaml } from '../../api/encoding/pasted-characters.ts';
import { CommandError } from '../errors/errors.ts';
import type { Session } from '../session.ts';

/** Common causes of a parse error: a pattern that's tested on each line, and the hint to show. */
const causes: readonly (readonly [pattern: RegExp, advice: string])[] = [
  [/\0.\0/, 'looks like UTF-16. Save the file as UTF-8.'],
  [/^```/, 'is a Markdown code fence. Remove the lines that start with ```.'],
  [/^\/\//, "is a // comment, which YAML and JSON don't have. Remove it."],
];

/** The error for a file that couldn't be parsed, with its likely cause on a second line. */
export function withLikelyCause({ environment }: Session, error: unknown, text: string): unknown {
  if (!environment.notesHiddenErrors || !(error instanceof CommandError)) return error;
  if (!/^error (parsing|loading config file) .*: (yaml|json): /.test(error.message)) return error;
  for (const [index, line] of text.split('\n').entries()) {
    const [, advice] = causes.find(([pattern]) => pattern.test(line)) ?? [];
    if (advice) return new CommandError(`${error.message}\nNote: line ${index + 1} ${advice}`);
  }
  return error;
}

/** Adds a note to stderr, but only once, because some commands read a file twice. */
function addNote(session: Session, text: string): void {
  const note = `Note: ${text}\n`;
  if (session.environment.notesHiddenErrors && !session.stderr.includes(note)) session.stderr += note;
}

/** Warns about characters that change how kubectl reads a manifest or a kubeconfig. */
export function noteOddCharacters(session: Session, source: string, text: string): void {
  // A file with NULs fails to parse, and `withLikelyCause` explains that.
  if (text.includes('\0')) return;
  // kubectl only splits documents at LF.
  if (/\r---\s+[^\s-]/.test(text))
    addNote(
      session,
      `kubectl skips the documents after "---" in ${source}, because its lines end with CR alone. Save it with LF or CRLF.`,
    );
  // Like the real kubectl, ours silently replaces bytes that aren't UTF-8 with U+FFFD.
  const line = findUnreadableLine(text);
  if (line)
    addNote(
      session,
      `line ${line} of ${source} has a character that couldn't be read. Save the file as UTF-8.`,
    );
  const pasted = findPastedInYaml(text);
  if (pasted) addNote(session, `line ${pasted.line} of ${source} has ${pasted.description}`);
}

/** Warns if a kubeconfig has several YAML documents. kubectl only reads the first, even if it's empty. */
export function noteSkippedConfig(session: Session, name: string, text: string): void {
  const lines = text.split('\n').filter((line) => /^\s*[^\s#]/.test(line));
  const separator = lines.findIndex((line, index) => index > 0 && line.startsWith('---'));
  if (separator < 0 || lines.slice(separator).every((line) => line.startsWith('---'))) return;
  addNote(session, `kubectl only reads the first YAML document in ${name}, and skips the rest.`);
}
