/**
 * A mirror is a copy in localStorage of a text that the reader edits (a `Draft`). Only texts that older
 * releases read and write there have one: the title page's programs, the Lab page's programs, and the
 * reader's own troubleshooting exercise (mystery). Only `Draft` writes to a mirror.
 */
import { joinFiles, splitFiles } from '../../../runtime/card-text.ts';
import { readJson, storedItem } from '../../base/dom/browser-storage.ts';

export interface Mirror {
  /** Whether the mirror may only hold the reader's own code, because older releases run it without asking. */
  readonly isTrusted: boolean;
  /** Returns the saved text, or undefined if there's none. */
  read(): string | undefined;
  /** Saves the text, or deletes it if it's undefined. Returns whether that succeeded. */
  write(text: string | undefined): boolean;
}

const STORY_PROGRAMS = ['webhook', 'plugin'];
const LAB_PREFIX = 'Lab: ';
const labItem = storedItem('localStorage', 'one-pod.lab.programs');

export const storyKey = (name: string): string => `story/${name}.ts`;
export const labKey = (file: string): string => LAB_PREFIX + file;
export const MYSTERY_KEY = 'Mystery: your own';

/**
 * Converts a story's program, which is one file that ends with a newline, to a card's text (card-text.ts).
 */
export const textOfStoryFile = (file: string): string =>
  joinFiles({ first: file.replace(/\n$/, ''), others: {} });
export const storyFileOf = (text: string): string => `${splitFiles(text).first}\n`;

export function mirrorOf(key: string): Mirror | undefined {
  if (key === MYSTERY_KEY) return itemMirror('one-pod.own-mystery');
  if (key.startsWith(LAB_PREFIX)) return labMirror(key.slice(LAB_PREFIX.length));
  const name = STORY_PROGRAMS.find((each) => storyKey(each) === key);
  return name === undefined ? undefined : storyMirror(name);
}

/** The keys of the drafts whose mirrors may have a text. */
export const mirroredKeys = (): string[] => [
  ...STORY_PROGRAMS.map(storyKey),
  ...[...labPrograms().keys()].map(labKey),
  MYSTERY_KEY,
];

function storyMirror(name: string): Mirror {
  const { read, write } = itemMirror(`one-pod.story.${name}`);
  return {
    isTrusted: true,
    read() {
      const file = read();
      return file ? textOfStoryFile(file) : undefined;
    },
    write: (text) => write(text === undefined ? undefined : storyFileOf(text)),
  };
}

const labMirror = (file: string): Mirror => ({
  isTrusted: false,
  read: () => labPrograms().get(file),
  write: (text) => labItem.write(JSON.stringify({ ...Object.fromEntries(labPrograms()), [file]: text })),
});

function labPrograms(): Map<string, string> {
  const entries = Object.entries(readJson<Record<string, string>>(labItem) ?? {});
  return new Map(entries.filter(([, text]) => typeof text === 'string'));
}

function itemMirror(name: string): Mirror {
  const { read, write } = storedItem('localStorage', name);
  return { isTrusted: false, read: () => read() ?? undefined, write };
}
