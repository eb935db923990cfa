/** Makes one manifest out of files and folders, for the command and for the page. */
import { BadInput, checkCount, checkSize } from '../../../../explain/manifest/bad-input.ts';
import { estimateObjectCount, hasKind } from '../../../../explain/manifest/read.ts';
import { type Disk, type FileLine, readAndParseFile } from './disk.ts';
import { buildOverlay, findTopLevelOverlays, folderOf, isKustomization } from './kustomize.ts';

export interface Sources {
  readonly text: string;
  /** The folders that Kustomize built. */
  readonly overlays: readonly string[];
  /** Where a line of `text` comes from. */
  locate(line: number): FileLine;
}

export interface SourceFile {
  readonly path: string;
  /**
   * Whether the file was found in a folder rather than named directly. If so, it's skipped unless it has a
   * `kind`, because a folder may also hold a chart's values or other settings.
   */
  readonly isFromFolder: boolean;
}

/**
 * Selects a folder's YAML, JSON and kustomization files. As with `kubectl -k`, a kustomization at the top
 * stands for the whole folder.
 */
export function filesOfFolder(folder: string, paths: readonly string[]): SourceFile[] {
  const topLevel = paths.filter((path) => isKustomization(path) && folderOf(path) === folder);
  const all = paths.filter((path) => isKustomization(path) || /\.(?:ya?ml|json)$/i.test(path));
  return (topLevel.length > 0 ? topLevel : all).map((path) => ({ path, isFromFolder: true }));
}

/**
 * Builds any kustomizations, and joins their output and the other files into one manifest. Rejects with
 * BadInput.
 */
export async function readSources(disk: Disk, files: readonly SourceFile[]): Promise<Sources> {
  const folders = [
    ...new Set(
      files
        .map(({ path }) => path)
        .filter(isKustomization)
        .map(folderOf),
    ),
  ];
  const overlays = await findTopLevelOverlays(disk, folders);
  const pieces: (Omit<Sources, 'overlays'> & { firstLine: number })[] = [];
  let firstLine = 1;
  let size = 0;
  let objects = 0;
  const add = (piece: Omit<Sources, 'overlays'>): void => {
    checkSize((size += piece.text.length));
    checkCount((objects += estimateObjectCount(piece.text)));
    pieces.push({ ...piece, firstLine });
    firstLine += piece.text.split('\n').length + 1;
  };
  for (const overlay of overlays) add(await buildOverlay(disk, overlay));
  for (const { path, isFromFolder } of files) {
    const isKustomized = isFromFolder
      ? folders.some((folder) => path.startsWith(`${folder}/`))
      : overlays.some((overlay) => overlay.files.has(path));
    if (isKustomized) continue;
    const { text, parts } = await readAndParseFile(disk, path);
    if (!isFromFolder || parts.some(({ value }) => hasKind(value)))
      add({ text, locate: (line) => ({ file: disk.nameOf(path), line }) });
  }
  const [first] = pieces;
  if (!first) throw new BadInput("There's no manifest here. No YAML or JSON file has a `kind`.");
  return {
    text: pieces.map(({ text }) => text).join('\n---\n'),
    overlays: overlays.map(({ folder }) => disk.nameOf(folder)),
    locate(line) {
      const piece = pieces.findLast((each) => each.firstLine <= line) ?? first;
      return piece.locate(line - piece.firstLine + 1);
    },
  };
}
