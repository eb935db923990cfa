/**
 * Adds hints for problems that come from how a file was saved or pasted, such as a no-break space. The real
 * kubectl doesn't name these causes, and most of them are invisible in an editor.
 */
import { findUnreadableLine } from '../../api/encoding/file-text.ts';
import { CommandError } from '../errors/errors.ts';
import type { Session } from '../session.ts';

/** Common causes of a parse error: a pattern that's tested on each line, and the hint to show. */
const causes: readonly (readonly [pattern: RegExp, advice: string])[] = [
  [/\0.\0/, 'looks like UTF-16. Save the file as UTF-8.'],
  [/^```/, 'is a Markdown code fence. Remove the lines that start with ```.'],
  [/^\/\//, "is a // comment, which YAML and JSON don't have. Remove it."],
  [/^[ -]*[\w./-]+:\u00a0/, 'has a no-break space after its colon. Replace it with a normal space.'],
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

/**
 * Warns if a file's lines end with CR alone. kubectl only splits documents at LF, so it ignores everything
 * after the first `---`.
 */
export function noteSkippedDocuments(session: Session, source: string, text: string): void {
  if (session.environment.notesHiddenErrors && /\r---\s+[^\s-]/.test(text))
    session.stderr += `Note: kubectl skips the documents after "---" in ${source}, because its lines end with CR alone. Save it with LF or CRLF.\n`;
}

/** Warns about bytes that aren't UTF-8. Like the real kubectl, ours silently replaces them with U+FFFD. */
export function noteReplacedBytes(session: Session, source: string, text: string): void {
  // A file with NULs fails to parse, and `withLikelyCause` explains that.
  const line = session.environment.notesHiddenErrors && !text.includes('\0') && findUnreadableLine(text);
  if (line)
    session.stderr += `Note: line ${line} of ${source} has a character that couldn't be read. Save the file as UTF-8.\n`;
}

/** Warns if a kubeconfig has several YAML documents. kubectl only reads the first, even if it's empty. */
export function noteSkippedConfig(session: Session, name: string, text: string): void {
  if (!session.environment.notesHiddenErrors) return;
  const lines = text.split('\n').filter((line) => /^\s*[^\s#]/.test(line));
  const separator = lines.findIndex((line, index) => index > 0 && line.startsWith('---'));
  if (separator < 0 || lines.slice(separator).every((line) => line.startsWith('---'))) return;
  const note = `Note: kubectl only reads the first YAML document in ${name}, and skips the rest.\n`;
  // Some commands read the file twice.
  if (!session.stderr.includes(note)) session.stderr += note;
}
