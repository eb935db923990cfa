import { strToU8, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { readAgendaZip, writeAgendaZip } from '../../../src/workshop/agenda/agenda-zip.ts';
import { pngNamed } from '../../browser/state/saved-work/sample-images.ts';

const TEXT = 'slide: "![A](logo.png) ![B](größe.png)"\n';
const agenda = strToU8(TEXT);
const zipOf = (files: Record<string, Uint8Array>): Uint8Array<ArrayBuffer> =>
  zipSync(files, { level: 1 }) as Uint8Array<ArrayBuffer>;

async function read(zip: BlobPart): Promise<string[]> {
  const { text, files } = await readAgendaZip(new File([zip], 'mine.zip'));
  return [text, ...(await Promise.all(files.map(async (file) => `${file.name}: ${await file.text()}`)))];
}

test('an agenda’s zip round-trips its text and its images', async () => {
  const zip = writeAgendaZip('a.yaml', TEXT, [pngNamed('logo.png', 'a'), pngNamed('größe.png', 'b')]);
  expect(await read(zip)).toEqual([TEXT, 'logo.png: a', 'größe.png: b']);
});

test('a zip from macOS opens, with its folder, its hidden files and its decomposed accents', async () => {
  const zip = zipOf({
    'mine/': new Uint8Array(),
    'mine/a.yaml': agenda,
    'mine/.DS_Store': strToU8('x'),
    'mine/unused.png': strToU8('x'),
    [`mine/${'größe.png'.normalize('NFD')}`]: strToU8('b'),
    '__MACOSX/mine/._a.yaml': strToU8('x'),
    '__MACOSX/mine/._logo.png': strToU8('x'),
  });
  expect(await read(zip)).toEqual([TEXT, 'größe.png: b']);
});

test('a zip from Windows opens, with backslashes, capitals, UTF-16 and CRLF', async () => {
  const zip = zipOf({
    'mine\\A.YML': Buffer.from(`\ufeff${TEXT.replace('\n', '\r\n')}`, 'utf16le'),
    'mine\\images\\Logo.PNG': strToU8('a'),
  });
  expect(await read(zip)).toEqual([TEXT, 'logo.png: a']);
});

const manyLogos = (): Record<string, Uint8Array> =>
  Object.fromEntries(Array.from({ length: 11 }, (_, folder) => [`${folder}/logo.png`, new Uint8Array(5e6)]));

test.each<[string, () => BlobPart, string]>([
  ['is empty', () => '', 'Couldn’t unzip mine.zip'],
  ['is cut off', () => zipOf({ 'a.yaml': agenda }).slice(0, -30), 'Couldn’t unzip mine.zip'],
  ['has no agenda', () => zipOf({ 'logo.png': agenda }), 'exactly one YAML file'],
  ['has two agendas', () => zipOf({ 'a.yaml': agenda, 'b.yaml': agenda }), 'exactly one YAML file'],
  ['has a large agenda', () => zipOf({ 'a.yaml': new Uint8Array(1e6) }), 'can have 100 kB'],
  ['has a large image', () => zipOf({ 'a.yaml': agenda, 'logo.png': new Uint8Array(7e6) }), 'can have 5 MB'],
  ['is too large', () => new Uint8Array(52e6), 'can have 50 MB'],
  ['is too large once unpacked', () => zipOf({ 'a.yaml': agenda, ...manyLogos() }), 'can have 50 MB'],
])('readAgendaZip rejects a zip that %s', async (_, zip, message) => {
  await expect(read(zip())).rejects.toThrow(message);
});

/** Builds a zip without the UTF-8 flag, in which an image's name has one byte for each character of `bytes`. */
function zipWithRawName(text: string, bytes: string): Uint8Array<ArrayBuffer> {
  const placeholder = 'X'.repeat(bytes.length);
  const zip = Buffer.from(zipOf({ 'a.yaml': strToU8(text), [placeholder]: strToU8('b') }));
  return Buffer.from(zip.toString('latin1').replaceAll(placeholder, bytes), 'latin1');
}

test.each([
  ['code page 437', 'größe.png', 'Gr\x94\xe1e.png'],
  ['code page 866', 'узел.png', '\xe3\xa7\xa5\xab.png'],
  ['unmarked UTF-8', 'größe.png', Buffer.from('größe.png').toString('latin1')],
])('a zip with names in %s opens, and says why an image is missing', async (_, name, bytes) => {
  const zip = zipWithRawName(`slide: "![A](${name})"`, bytes);
  const { files, warning } = await readAgendaZip(new File([zip], 'mine.zip'));
  expect([files, warning]).toEqual([[], expect.stringContaining(`${name}, probably because the names`)]);
});
