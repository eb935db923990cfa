/** Reads the files and folders that a reader has chosen or dropped. */
import { BadInput, checkSize } from '../../../explain/manifest/bad-input.ts';
import { readDataFile, readManifestFiles } from '../../../explain/manifest/file-text.ts';

export type ChosenFile = readonly [path: string, file: File];

/** The size limit for files that aren't manifests: 1 MiB, the most that a ConfigMap holds. */
const OTHER_FILE_BYTES_MAX = 2 ** 20;
const SKIPPED_FOLDERS = /.\/(?:\.[^/]+|node_modules)\//;

export const pickedFiles = (files: FileList | null): ChosenFile[] =>
  [...(files ?? [])].map((file) => [`/${file.webkitRelativePath || file.name}`, file]);

/**
 * Lists the dropped files, including those in folders. Call it during the drop event, because the browser
 * hides the entries afterward.
 */
export async function droppedFiles({ items, files }: DataTransfer): Promise<ChosenFile[]> {
  const entries = [...items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  return entries.some(({ isDirectory }) => isDirectory) ? collectFiles(entries) : pickedFiles(files);
}

async function collectFiles(entries: readonly FileSystemEntry[]): Promise<ChosenFile[]> {
  const files: ChosenFile[] = [];
  for (const entry of entries) {
    if (entry.isFile)
      files.push([
        entry.fullPath,
        await new Promise<File>((done, fail) => (entry as FileSystemFileEntry).file(done, fail)),
      ]);
    else if (!SKIPPED_FOLDERS.test(`${entry.fullPath}/`)) {
      const reader = (entry as FileSystemDirectoryEntry).createReader();
      const next = (): Promise<FileSystemEntry[]> =>
        new Promise((done, fail) => reader.readEntries(done, fail));
      for (let batch = await next(); batch.length > 0; batch = await next())
        files.push(...(await collectFiles(batch)));
    }
  }
  return files;
}

/** Whether the files include a folder or a kustomization, so that they can't simply be concatenated. */
export const isProject = (files: readonly ChosenFile[]): boolean =>
  files.some(([path]) => /.\/|^\/kustomization(?:\.ya?ml)?$/i.test(path));

/**
 * Reads the files' texts, keyed by path. A large or binary file that isn't a manifest is left empty, because
 * only a Kustomize generator would use it.
 */
export async function readFileTexts(files: readonly ChosenFile[]): Promise<Record<string, string>> {
  const texts: Record<string, string> = {};
  let size = 0;
  for (const [path, file] of files) {
    if (SKIPPED_FOLDERS.test(path)) continue;
    const isManifest = /\/[^./][^/]*\.(?:ya?ml|json)$/i.test(path);
    let text = '';
    if (isManifest)
      text = await readManifestFiles([file]).catch(({ message }: Error) => {
        throw new BadInput(`${path.slice(1)}: ${message}`);
      });
    else if (file.size <= OTHER_FILE_BYTES_MAX) text = await readDataFile(file).catch(() => '');
    checkSize((size += text.length));
    texts[path] = text;
  }
  return texts;
}
