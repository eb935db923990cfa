/**
 * Loads the instructor's own mysteries from a folder of YAML files. Polls every second, because file watchers
 * miss changes on USB sticks and network drives, and in a folder that's created later.
 */
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { MYSTERY_BYTES_MAX } from '../../extras/mysteries/core/limits.ts';
import { parseMystery } from '../../extras/mysteries/core/parse.ts';
import { buildMysteryTask } from '../agenda/mystery-task.ts';
import type { OwnMystery } from '../protocol/contents.ts';
import type { FolderMystery } from '../protocol/lesson.ts';

export const FILES_MAX = 50;
const PROBLEMS_PER_FILE_MAX = 5;
/**
 * How much of a file to read. It's enough for the parser to see that a file is too large, in any encoding.
 */
const BYTES_READ_MAX = 5 * MYSTERY_BYTES_MAX;
const POLL_MS = 1_000;

export interface InstructorMystery extends OwnMystery, FolderMystery {
  readonly text: string;
}

export const isMysteryId = (text: string): boolean => /^[a-z0-9][a-z0-9-]{0,62}$/.test(text);

const isYamlName = (name: string): boolean => /\.ya?ml(?:\.txt)?$/i.test(name);
/** Files that editors and operating systems leave behind, and a folder's own documentation. */
const ignored =
  /^[.#~]|~$|\.(?:bak|swp|tmp)$|^(?:thumbs\.db|desktop\.ini|__macosx|(?:readme|license)(?:\.md|\.txt)?)$/i;

interface FileState {
  /** A value for detecting changes: the file's size and timestamps, or the reason why it couldn't be read. */
  readonly stamp: string;
  /** The last valid version, so that a typo doesn't take a mystery away from people who are solving it. */
  readonly mystery: InstructorMystery | undefined;
  readonly problems: readonly string[];
}

export class MysteryFolder {
  readonly path: string;
  readonly #bookIds: readonly string[];
  #files = new Map<string, FileState>();
  #folderProblems: readonly string[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;
  #isStopped = false;

  constructor(path: string, bookIds: readonly string[]) {
    this.path = path;
    this.#bookIds = bookIds;
  }

  get all(): InstructorMystery[] {
    return [...this.#files.values()].flatMap(({ mystery }) => mystery ?? []);
  }

  /** The IDs of the files that haven't had a valid version since the server started. */
  get brokenIds(): string[] {
    return [...this.#files].flatMap(([name, { mystery }]) => (mystery ? [] : idOf(name))).filter(isMysteryId);
  }

  get problems(): string[] {
    return [...this.#folderProblems, ...[...this.#files.values()].flatMap(({ problems }) => problems)];
  }

  /** Keeps reading the folder, and reports each file when it's new or has changed. */
  watch(report: (line: string) => void): Promise<void> {
    return this.#reportChanges(report, new Map(), '');
  }

  async #reportChanges(
    report: (line: string) => void,
    before: ReadonlyMap<string, FileState>,
    reportedProblems: string,
  ): Promise<void> {
    await this.refresh();
    if (this.#isStopped) return;
    const [files, problems] = [this.#files, this.#folderProblems.join('\n')];
    if (problems && problems !== reportedProblems) report(problems);
    for (const [name, file] of files)
      if (file.stamp !== before.get(name)?.stamp)
        report(
          file.problems.join('\n') ||
            `${withFolderPrefix(name)} is ready: ${toPrintable(file.mystery?.title ?? '')}`,
        );
    for (const name of before.keys())
      if (!files.has(name)) report(`${withFolderPrefix(name)} is no longer in the class.`);
    this.#timer = setTimeout(() => void this.#reportChanges(report, files, problems), POLL_MS);
  }

  stop(): void {
    this.#isStopped = true;
    clearTimeout(this.#timer);
  }

  /** Rereads the folder. Never rejects: errors end up in `problems`. */
  async refresh(): Promise<void> {
    const problems: string[] = [];
    const entries = await readdir(this.path).catch(({ code }: NodeJS.ErrnoException) => {
      if (code !== 'ENOENT') problems.push(`mysteries: Couldn’t read this folder (${code}).`);
      return [];
    });
    const visible = entries.filter((name) => !ignored.test(name)).sort();
    const names = visible.filter(isYamlName);
    for (const name of visible.filter((each) => !isYamlName(each)).slice(0, FILES_MAX))
      problems.push(...(await this.#describeSkipped(name)));
    const [firstLeftOut] = names.slice(FILES_MAX);
    if (firstLeftOut)
      problems.push(
        `mysteries: A class can have ${FILES_MAX} files, and this folder has ${names.length}. ${withFolderPrefix(firstLeftOut)} and those after it are left out.`,
      );
    const files = new Map<string, FileState>();
    for (const name of names.slice(0, FILES_MAX)) files.set(name, await this.#loadFile(name, names));
    this.#files = files;
    this.#folderProblems = problems;
  }

  /** Returns a warning about a subfolder or a file that isn't YAML, unless it's empty. */
  async #describeSkipped(name: string): Promise<string[]> {
    const path = join(this.path, name);
    const stats = await stat(path).catch(() => undefined);
    if (stats?.isDirectory()) {
      const inside = (await readdir(path).catch(() => [])).filter((each) => !ignored.test(each));
      const example = inside.sort().find(isYamlName) ?? inside[0];
      return example
        ? [
            withFolderPrefix(
              `${name}/${example}: The class doesn’t read subfolders. Move your mysteries out of ${name}.`,
            ),
          ]
        : [];
    }
    return stats?.size
      ? [
          withFolderPrefix(
            `${name}: The class only reads files that end with .yaml. If this is a mystery, rename it.`,
          ),
        ]
      : [];
  }

  async #loadFile(name: string, names: readonly string[]): Promise<FileState> {
    const previous = this.#files.get(name);
    const withErrors = (
      stamp: string,
      problems: readonly string[],
      mystery?: InstructorMystery,
    ): FileState => {
      const fallbackNote = mystery ? [': The class still has the last version that worked.'] : [];
      return {
        stamp,
        mystery,
        problems: [...problems, ...fallbackNote].map((message) => withFolderPrefix(name + message)),
      };
    };
    const id = idOf(name);
    const badName = this.#problemWithName(name, id, names);
    if (badName) return withErrors(badName, [`: ${badName}`]);
    try {
      const path = join(this.path, name);
      const stats = await stat(path);
      const stamp = `${stats.size} ${stats.mtimeMs} ${stats.ctimeMs}`;
      if (stamp === previous?.stamp) return previous;
      if (!stats.isFile()) return withErrors(stamp, [': This isn’t a file.']);
      const parsed = parseMystery(await buffer(createReadStream(path, { end: BYTES_READ_MAX })));
      if ('problems' in parsed) {
        const lines = parsed.problems.map(({ line, column, message }) => `:${line}:${column}: ${message}`);
        const more = lines.splice(PROBLEMS_PER_FILE_MAX).length;
        return withErrors(stamp, more > 0 ? [...lines, `: And ${more} more.`] : lines, previous?.mystery);
      }
      const { text, mystery, warnings } = parsed;
      const version = createHash('sha256').update(text).digest('base64url').slice(0, 12);
      const { title, difficulty } = mystery;
      const problems = warnings
        .slice(0, PROBLEMS_PER_FILE_MAX)
        .map(({ line, column, message }) =>
          withFolderPrefix(`${name}:${line}:${column}: Warning: ${message}`),
        );
      const task = buildMysteryTask(id, mystery);
      return { stamp, mystery: { id, title, difficulty, version, text, task }, problems };
    } catch (error) {
      const { code = 'unknown error' } = error as NodeJS.ErrnoException;
      return withErrors(code, [`: Couldn’t read this file (${code}).`], previous?.mystery);
    }
  }

  #problemWithName(name: string, id: string, names: readonly string[]): string | undefined {
    if (!isMysteryId(id))
      return 'Rename this file. Use up to 63 lowercase letters, digits and dashes, and end with .yaml.';
    if (this.#bookIds.includes(id)) return 'Rename this file. The book has a mystery with the same name.';
    if (name.endsWith('.yml') && names.includes(`${id}.yaml`))
      return `Rename this file. ${id}.yaml has the same name.`;
    return undefined;
  }
}

const idOf = (name: string): string => name.replace(/\.ya?ml$/, '');

const withFolderPrefix = (text: string): string => `mysteries/${toPrintable(text)}`;

/**
 * Replaces control characters with spaces, so that a file's name or text can't send commands to the terminal.
 */
const toPrintable = (text: string): string => text.replace(/[\p{Cc}\p{Bidi_Control}\p{Zl}\p{Zp}]/gu, ' ');
