/** Builds a folder that has a kustomization, with the engine's `kubectl kustomize`. */

import { absolutePath } from '@one-pod/simulator/internal/kubectl/load-kubeconfig.ts';
import { Cluster } from '#engine';
import { BadInput } from '../../../../explain/manifest/bad-input.ts';
import { code, formatList } from '../../../../explain/words.ts';
import { BadFile, type Disk, type FileLine, readAndParseFile } from './disk.ts';
import { createSourceLocator } from './source-lines.ts';

const NAMES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];
const FIELDS_WITH_FOLDERS = ['resources', 'bases', 'components'];
const FIELDS_WITH_FILES = [
  'patchesStrategicMerge',
  'patches',
  'patchesJson6902',
  'configMapGenerator',
  'secretGenerator',
];

export const folderOf = (path: string): string => path.slice(0, path.lastIndexOf('/'));
export const isKustomization = (path: string): boolean => NAMES.some((name) => path.endsWith(`/${name}`));

interface Overlay {
  readonly folder: string;
  /** The path of its kustomization. */
  readonly path: string;
  readonly isComponent: boolean;
  /** The text of every file that it needs, by path. A base comes before the patches that change it. */
  readonly files: ReadonlyMap<string, string>;
}

/**
 * Thrown for overlays of one base, such as `staging` and `prod`, which would overwrite each other's objects.
 */
export class SeveralOverlaysError extends BadInput {
  readonly folders: readonly string[];

  constructor(folders: readonly string[]) {
    super(
      `These overlays share a base: ${formatList(folders.map(code), 'and', 12)}. Rehearse one at a time.`,
    );
    this.folders = folders;
  }
}

/**
 * Reads the folders' kustomizations, and returns those that aren't a component or another one's base. Rejects
 * with BadInput if they're invalid or share a base.
 */
export async function findTopLevelOverlays(disk: Disk, folders: readonly string[]): Promise<Overlay[]> {
  const all: Overlay[] = [];
  for (const folder of folders) {
    const overlay = await readOverlay(disk, folder, new Map());
    if (overlay) all.push(overlay);
  }
  // Keep two folders that include each other, so that neither is silently dropped.
  const tops = all.filter(
    ({ path, files, isComponent }) =>
      !isComponent && !all.some((other) => other.files.has(path) && !files.has(other.path)),
  );
  const rivals = tops.filter((one) =>
    tops.some((other) => other !== one && [...one.files.keys()].some((path) => other.files.has(path))),
  );
  if (rivals.length > 0) throw new SeveralOverlaysError(rivals.map(({ folder }) => disk.nameOf(folder)));
  return tops;
}

const stringsIn = (value: unknown): string[] =>
  typeof value === 'string' ? [value] : Object.values(value ?? {}).flatMap(stringsIn);

/**
 * Reads a folder's kustomization, and adds everything that it refers to to `files`. Skips missing files,
 * which kubectl reports later.
 */
async function readOverlay(
  disk: Disk,
  folder: string,
  files: Map<string, string>,
): Promise<Overlay | undefined> {
  for (const path of NAMES.map((name) => `${folder}/${name}`)) {
    if (files.has(path) || (await readTextOrEmpty(disk, path)) === undefined) continue;
    const { text, parts } = await readAndParseFile(disk, path);
    const fields: Record<string, unknown> = Object(parts.find(({ value }) => value)?.value);
    files.set(path, text);
    for (const field of [...FIELDS_WITH_FOLDERS, ...FIELDS_WITH_FILES])
      for (const name of stringsIn(fields[field])) {
        // A generator may name its key, as in `nginx.conf=prod.conf`.
        const target = absolutePath(name.replace(/^[\w.-]+=/, ''), folder);
        // Kustomize only reads files inside its folder. A path outside has to be another kustomization.
        const content = target.startsWith(`${folder}/`) ? await readTextOrEmpty(disk, target) : undefined;
        if (content !== undefined) files.set(target, content);
        else if (FIELDS_WITH_FOLDERS.includes(field)) await readOverlay(disk, target, files);
      }
    return { folder, path, files, isComponent: fields['kind'] === 'Component' };
  }
  return undefined;
}

/** Reads a file. A generator's file that's too large counts as empty, since no simulated app reads it. */
const readTextOrEmpty = (disk: Disk, path: string): Promise<string | undefined> =>
  disk.read(path).catch((error) => {
    if (!(error instanceof BadInput)) throw error;
    if (/\.(?:ya?ml|json)$/i.test(path)) throw new BadFile(disk.nameOf(path), error);
    return '';
  });

/**
 * Runs `kubectl kustomize`, and returns its output with a way to find each line's source. Rejects with
 * BadFile if the build fails.
 */
export async function buildOverlay(
  disk: Disk,
  { folder, path, files }: Overlay,
): Promise<{ text: string; locate(line: number): FileLine }> {
  const { stdout, stderr, exitCode } = await new Cluster().kubectl(
    `kustomize '${folder.replaceAll("'", "'\\''")}/'`,
    { files: Object.fromEntries(files) },
  );
  if (exitCode !== 0)
    throw new BadFile(
      disk.nameOf(path),
      new BadInput(
        "We can't build this kustomization. If `kubectl kustomize` can, rehearse its output.",
        stderr.replace(/^# Warning.*\n/gm, '').trim(),
      ),
    );
  const sourceOf = createSourceLocator(stdout, files);
  return {
    text: stdout,
    locate(builtLine) {
      const { file, line } = sourceOf(builtLine) ?? { file: path, line: 1 };
      return { file: disk.nameOf(file), line };
    },
  };
}
