/** Archives in the ustar format, as text: `kubectl cp` and `tar` exchange them. Source: POSIX.1-2024, pax. */
import { utf8 } from './utf8.ts';
import { firstBytes, utf8Length } from './utf8-length.ts';

export interface TarEntry {
  /** The path, without a trailing slash. */
  readonly name: string;
  readonly kind: 'file' | 'directory' | 'link';
  readonly mode: number;
  /** A file's content, or a link's target. */
  readonly text: string;
}

const BLOCK = 512;
const NAME_BYTES = 100;
const typeFlags = { file: '0', link: '2', directory: '5' };

export function packTar(entries: Iterable<TarEntry>): string {
  let archive = '';
  for (const { name, kind, mode, text } of entries) {
    const path = kind === 'directory' ? `${name}/` : name;
    const target = kind === 'link' ? text : '';
    // GNU tar puts a name that doesn't fit into an entry of its own.
    if (utf8Length(path) > NAME_BYTES) archive += record('././@LongLink', 0, 'L', '', `${path}\0`);
    if (utf8Length(target) > NAME_BYTES) archive += record('././@LongLink', 0, 'K', '', `${target}\0`);
    archive += record(path, mode, typeFlags[kind], target, kind === 'file' ? text : '');
  }
  return archive + '\0'.repeat(2 * BLOCK);
}

/** Reads an archive's entries. Returns undefined if the text isn't an archive or is truncated. */
export function unpackTar(archive: string): TarEntry[] | undefined {
  const entries: TarEntry[] = [];
  let at = 0;
  const take = (bytes: number): string => {
    const text = firstBytes(archive.slice(at, at + bytes), bytes);
    at += text.length;
    return text;
  };
  const long = new Map<string, string>();
  while (at < archive.length && archive[at] !== '\0') {
    // The numbers are the widths of the ustar header's fields, in bytes.
    const [name = '', mode = '', , size = '', , type, target = '', magic = '', , prefix] = [
      100, 8, 16, 12, 20, 1, 100, 8, 80, 167,
    ].map((bytes) => untilNul(take(bytes)));
    const bytes = Number.parseInt(size, 8);
    const text = take(bytes);
    if (!magic.startsWith('ustar') || utf8Length(text) !== bytes) return undefined;
    take(padding(bytes));
    if (type === 'L' || type === 'K') long.set(type === 'L' ? 'path' : 'linkpath', untilNul(text));
    else if (type === 'x' || type === 'g')
      for (const [, key = '', value = ''] of text.matchAll(/^\d+ (\w+)=(.*)$/gm)) long.set(key, value);
    else {
      const kind = type === typeFlags.directory ? 'directory' : type === typeFlags.link ? 'link' : 'file';
      entries.push({
        name: (long.get('path') ?? (prefix ? `${prefix}/${name}` : name)).replace(/(.)\/$/, '$1'),
        kind,
        mode: Number.parseInt(mode, 8) & 0o7777,
        text: kind === 'link' ? (long.get('linkpath') ?? target) : text,
      });
      long.clear();
    }
  }
  return entries;
}

function record(name: string, mode: number, type: string, target: string, text: string): string {
  const size = utf8Length(text);
  const [owner, group, modified] = [octal(0, 8), octal(0, 8), octal(0, 12)];
  const before = [field(name, NAME_BYTES), octal(mode, 8), owner, group, octal(size, 12), modified];
  const after = [type, field(target, NAME_BYTES), field('ustar  ', 255)];
  const checksum = utf8([...before, ' '.repeat(8), ...after].join('')).reduce((sum, byte) => sum + byte);
  return [...before, `${octal(checksum, 7)} `, ...after, text, '\0'.repeat(padding(size))].join('');
}

function field(text: string, bytes: number): string {
  const fitting = firstBytes(text, bytes);
  return fitting + '\0'.repeat(bytes - utf8Length(fitting));
}

const octal = (value: number, bytes: number): string => `${value.toString(8).padStart(bytes - 1, '0')}\0`;
const untilNul = (text: string): string => text.split('\0', 1)[0] ?? '';
const padding = (bytes: number): number => (BLOCK - (bytes % BLOCK)) % BLOCK;
