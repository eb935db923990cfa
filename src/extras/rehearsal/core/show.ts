/** The entry of rehearsal.js, which rehearses a manifest in the sandbox and sends the page each report. */
import { host } from '#engine';
import { BadInput, type InputProblem } from '../../../explain/manifest/bad-input.ts';
import { rehearse } from './rehearse.ts';
import { NOTHING_PLAYED, type RehearsalReport, type RehearsalSetup } from './report.ts';
import type { Disk } from './sources/disk.ts';
import { SeveralOverlaysError } from './sources/kustomize.ts';
import { filesOfFolder, readSources } from './sources/sources.ts';

export { showNight } from '../night/play.ts';

export type RehearsalMessage = { readonly report: RehearsalReport } | { readonly problem: InputProblem };

/**
 * The result of combining a reader's files into one manifest. If several Kustomize overlays conflict,
 * `overlays` lists them for the reader to pick from.
 */
export interface BuiltManifest {
  readonly manifest?: string;
  readonly problem?: InputProblem | undefined;
  readonly overlays?: readonly string[];
}

/**
 * Combines files into one manifest, and sends the result to the page.
 * @param texts the files' contents by path, such as `/shop/prod/patch.yaml`
 * @param folder the overlay to build, such as `shop/prod`, or empty for all files
 */
export async function showBuilt(texts: Readonly<Record<string, string>>, folder: string): Promise<void> {
  const send = (built: BuiltManifest): void => host.output({ kind: 'object', value: { built } }, '');
  const disk: Disk = { read: async (path) => texts[path], nameOf: (path) => path.slice(1) };
  const paths = Object.keys(texts)
    .filter((path) => !/\/\.[^/]*$/.test(path))
    .sort();
  host.clusterCreated = () => {};
  try {
    send({ manifest: (await readSources(disk, filesOfFolder(folder && `/${folder}`, paths))).text });
  } catch (error) {
    if (!(error instanceof BadInput)) throw error;
    const overlays = error instanceof SeveralOverlaysError ? error.folders : [];
    send({ problem: { message: error.message, quote: error.quote }, overlays });
  }
}

export async function showRehearsal(manifest: string, setup: RehearsalSetup): Promise<void> {
  const send = (rehearsed: RehearsalMessage): void =>
    host.output({ kind: 'object', value: { rehearsed } }, '');
  // Don't register clusters with the host. The page doesn't need their traces, and they'd all stay in memory.
  host.clusterCreated = () => {};
  try {
    const { workloads } = await rehearse(manifest, setup, { onProgress: (report) => send({ report }) });
    if (workloads.length === 0) send({ problem: { message: NOTHING_PLAYED } });
  } catch (error) {
    if (!(error instanceof BadInput)) throw error;
    send({ problem: { message: error.message, quote: error.quote } });
  }
}
