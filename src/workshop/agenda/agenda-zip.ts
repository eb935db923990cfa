/** Writes and reads the zip of an agenda with images, which has one YAML file and each image under its name. */
import { strToU8, type UnzipFileInfo, unzipSync, zipSync } from 'fflate';
import { bytesOf, type SavedImage } from '../../browser/state/saved-work/image-data.ts';
import { listImageNames, normalizeImageName } from '../../browser/state/saved-work/image-names.ts';
import { decodeTextFile, maxInputBytes } from '../../explain/yaml-file/file-text.ts';
import { agendaFormat } from './format.ts';
import { AGENDA_IMAGES_MB_MAX, describeLargeImage, IMAGE_FILE_BYTES_MAX, isImageName } from './image-file.ts';

const IMAGES_BYTES_MAX = AGENDA_IMAGES_MB_MAX * 1e6;
/** Leaves room for the agenda's text and the zip's index. */
const ZIP_BYTES_MAX = IMAGES_BYTES_MAX + 1e6;
const ZIP_ENTRIES_MAX = 10_000;
const LIMIT = `An agenda’s images can have ${AGENDA_IMAGES_MB_MAX} MB together.`;

export interface AgendaFiles {
  readonly text: string;
  readonly files: readonly File[];
  /** A message for the instructor about a problem that doesn't keep the agenda from opening. */
  readonly warning?: string | undefined;
}

export const isYamlName = (name: string): boolean => /\.ya?ml$/i.test(name);

/** Throws an error if an agenda with these images would be too large to open in another browser. */
export function checkTotalSize(images: readonly SavedImage[]): void {
  const urls = new Set(images.map(({ url }) => url));
  // Base64 takes four characters for three bytes.
  if (sum([...urls].map((url) => 0.75 * url.length)) > IMAGES_BYTES_MAX) throw new Error(LIMIT);
}

export function writeAgendaZip(fileName: string, text: string, images: readonly SavedImage[]): Blob {
  checkTotalSize(images);
  const files = Object.fromEntries(images.map((image) => [image.name, bytesOf(image)]));
  // Don't compress, because PNG and JPEG are compressed already.
  const zip = zipSync({ ...files, [fileName]: strToU8(text) }, { level: 0 });
  return new Blob([zip as Uint8Array<ArrayBuffer>], { type: 'application/zip' });
}

/**
 * Unpacks the agenda and the images that it uses, from any folder of the zip. Throws an error with a message
 * for the instructor if the zip is too large or damaged, or doesn't have exactly one agenda.
 */
export async function readAgendaZip(file: File): Promise<AgendaFiles> {
  if (file.size > ZIP_BYTES_MAX) throw new Error(`${file.name} is too large. ${LIMIT}`);
  const zip = new Uint8Array(await file.arrayBuffer());
  const unzip = (filter: (entry: UnzipFileInfo) => boolean): [path: string, bytes: Uint8Array][] => {
    try {
      return Object.entries(unzipSync(zip, { filter }));
    } catch {
      throw new Error(`Couldn’t unzip ${file.name}. It may be damaged, or have too many files.`);
    }
  };
  const unpack = (wanted: readonly UnzipFileInfo[]): [path: string, bytes: Uint8Array][] =>
    unzip(({ name }) => wanted.some((entry) => entry.name === name));

  const entries: UnzipFileInfo[] = [];
  unzip((entry) => {
    if (entries.push(entry) > ZIP_ENTRIES_MAX) throw new RangeError('Too many entries');
    return false;
  });
  // macOS adds a file such as `__MACOSX/._agenda.yaml` for each real file.
  const visible = entries.filter(({ name }) => !/(?:^|[/\\])(?:__MACOSX|\._)|[/\\]$/.test(name));

  const [agenda, second] = visible.filter(({ name }) => isYamlName(name));
  if (!agenda || second) throw new Error(`${file.name} must have exactly one YAML file, with the agenda.`);
  if (sizeOf(agenda) > maxInputBytes(agendaFormat))
    throw new Error(`${agenda.name} is too large. An agenda can have ${agendaFormat.sizeMax}.`);
  const text = decodeTextFile(unpack([agenda])[0]?.[1] ?? '', agendaFormat);
  if (typeof text !== 'string') throw new Error(`${agenda.name} wasn’t opened. ${text.error}`);

  const names = listImageNames(text);
  const images = visible.filter(({ name }) => isImageName(name) && names.has(normalizeImageName(name)));
  const large = images.find((entry) => sizeOf(entry) > IMAGE_FILE_BYTES_MAX);
  if (large) throw new Error(describeLargeImage(normalizeImageName(large.name)));
  if (sum(images.map(sizeOf)) > IMAGES_BYTES_MAX) throw new Error(`${file.name} is too large. ${LIMIT}`);
  const found = images.map(({ name }) => normalizeImageName(name));
  const missing = [...names].find(
    (name) => isImageName(name) && /\P{ASCII}/u.test(name) && !found.includes(name),
  );
  // fflate reads a path as Latin-1, unless the zip marks it as UTF-8.
  const hasUnreadName = visible.some(
    (entry) => isImageName(entry.name) && !images.includes(entry) && /[\x80-\xff]/.test(entry.name),
  );
  return {
    text,
    warning:
      missing && hasUnreadName
        ? `Couldn’t find ${missing}, probably because the names in ${file.name} aren’t marked as UTF-8. Unzip it, and drop its files here.`
        : undefined,
    files: unpack(images).map(
      ([path, bytes]) => new File([bytes as Uint8Array<ArrayBuffer>], normalizeImageName(path)),
    ),
  };
}

const sizeOf = ({ size, originalSize }: UnzipFileInfo): number => Math.max(size, originalSize);
const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);
