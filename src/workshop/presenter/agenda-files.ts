/**
 * Opens and downloads the files of the agenda's editor: YAML, zips and images. Each action returns a message
 * for the instructor. If it throws an error instead, the agenda hasn't changed.
 */
import { EditorView } from '@codemirror/view';
import { downloadAs } from '../../browser/base/dom/download.ts';
import type { SavedImage } from '../../browser/state/saved-work/image-data.ts';
import {
  listImageNames,
  normalizeImageName,
  renameImages,
} from '../../browser/state/saved-work/image-names.ts';
import { importImages, savedImages, saveImages } from '../../browser/state/saved-work/images.ts';
import { smallestEdit } from '../../browser/widgets/editor/smallest-edit.ts';
import { readPickedFile } from '../../explain/yaml-file/file-text.ts';
import {
  type AgendaFiles,
  checkTotalSize,
  isYamlName,
  readAgendaZip,
  writeAgendaZip,
} from '../agenda/agenda-zip.ts';
import { chooseFileStem } from '../agenda/file-stem.ts';
import { agendaFormat } from '../agenda/format.ts';
import { isImageName, readImageFile } from '../agenda/image-file.ts';
import { formatImage, insertImages } from '../agenda/insert-images.ts';
import type { EditableAgenda } from './editable-agenda.ts';

const listUsedImages = (text: string): SavedImage[] =>
  [...listImageNames(text)].flatMap((name) => savedImages.peek().get(name) ?? []);

export function downloadAgenda({ draft, file, parsed }: EditableAgenda): string {
  const text = draft.text.peek();
  const stem = chooseFileStem(file, text, parsed.peek()?.agenda.title);
  const name = `${stem}.yaml`;
  const images = listUsedImages(text);
  if (images.length > 0) downloadAs(writeAgendaZip(name, text, images), `${stem}.zip`);
  else downloadAs(new Blob([text], { type: 'text/yaml' }), name);
  return '';
}

/** Opens a zip, or an agenda along with its images. If no file is an agenda, adds the files as images. */
export async function openFiles(
  own: EditableAgenda,
  editor: EditorView,
  files: readonly File[],
): Promise<string> {
  for (const file of files) {
    if (/\.zip$/i.test(file.name)) return openAgenda(own, await readAgendaZip(file));
    const text = await readPickedFile(file, agendaFormat).catch(() => {
      throw new Error(`Couldn’t read ${file.name}. If it’s a folder, drop the files that are in it.`);
    });
    if (typeof text !== 'string') {
      if (isYamlName(file.name)) throw new Error(`${file.name} wasn’t opened. ${text.error}`);
    } else if (isYamlName(file.name) || (!isImageName(file.name) && /\brows["']?\s*:/.test(text)))
      return openAgenda(own, { text, files });
  }
  return addImages(own, editor, files);
}

async function openAgenda(own: EditableAgenda, { text, files, warning = '' }: AgendaFiles): Promise<string> {
  const names = listImageNames(text);
  const images = await readImages(
    files.filter(({ name }) => isImageName(name) && names.has(normalizeImageName(name))),
  );
  const clash = images.find((one) => images.some(({ name, url }) => name === one.name && url !== one.url));
  if (clash) throw new Error(`Two different images are named ${clash.name}. Rename one of them.`);
  checkTotalSize(images);
  own.draft.replace('new file', renameImages(text, await importImages(images)));
  return warning;
}

/** Saves images, and adds their Markdown at the cursor. An image that the agenda was missing needs no new line. */
export async function addImages(
  own: EditableAgenda,
  editor: EditorView,
  files: readonly File[],
): Promise<string> {
  const images = await readImages(files);
  const usedNames = listImageNames(own.draft.text.peek());
  const isMissing = ({ name }: SavedImage): boolean => usedNames.has(name) && !savedImages.peek().has(name);
  const [missing, others] = [images.filter(isMissing), images.filter((image) => !isMissing(image))];
  checkTotalSize([...listUsedImages(own.draft.text.peek()), ...images]);

  const newNames = await importImages(missing);
  const names = await saveImages(others);
  const text = own.draft.text.peek();
  if (newNames.size > 0) editor.dispatch({ changes: smallestEdit(text, renameImages(text, newNames)) });
  const added = `Added ${[...missing.map(({ name }) => newNames.get(name) ?? name), ...names].join(', ')}.`;
  if (names.length === 0) return added;

  const line = names.map(formatImage).join(' ');
  const edit = insertImages(editor.state.doc.toString(), editor.state.selection.main.head, line);
  // Select the first image's description, so that typing replaces it.
  const start = edit.from + edit.insert.lastIndexOf(line);
  editor.dispatch({
    changes: edit,
    selection: { anchor: start + '!['.length, head: start + line.indexOf(']') },
    effects: EditorView.scrollIntoView(start, { y: 'center' }),
  });
  editor.focus();
  const parsed = own.parsed.peek();
  const row = parsed?.agenda.rows[parsed.rowAtLine(editor.state.doc.lineAt(start).number)];
  return row && !row.handout ? `${added} To print this slide, add “handout: true” to its row.` : added;
}

async function readImages(files: readonly File[]): Promise<SavedImage[]> {
  const images: SavedImage[] = [];
  for (const file of files) {
    images.push(await readImageFile(file));
    checkTotalSize(images);
  }
  return images;
}

/** Returns the files that a paste should add. It's empty if the editor should paste text instead. */
export function listPastedFiles(clipboard: DataTransfer): File[] {
  const text = clipboard.getData('text/plain').trim();
  // Drawing programs copy an SVG as text.
  if (/^<(?:svg|\?xml)\b/.test(text) && text.endsWith('</svg>')) return [new File([text], 'image.svg')];
  // Word and Excel add a picture of the copied text.
  return text && clipboard.types.includes('text/rtf') ? [] : [...clipboard.files];
}
