/**
 * Imports an export of the reader's cluster into a card's cluster.yaml, with only the fields that scheduling
 * needs.
 */

import { buildClusterYaml } from '@one-pod/simulator/workbench/comparison/from-export.ts';
import { REMOVED_FIELDS } from '@one-pod/simulator/workbench/export/cluster-yaml.ts';
import { InputError } from '@one-pod/simulator/workbench/export/shape.ts';
import { MANIFEST_CHARS_MAX } from '../../../../explain/manifest/bad-input.ts';
import { readManifestFiles } from '../../../../explain/manifest/file-text.ts';
import { formatCount } from '../../../../explain/wording/format-count.ts';
import { decodeChunks } from '../../../../runtime/bridge/decoded-text.ts';
import { withFile } from '../../../../runtime/card-text.ts';
import type { Cell } from '../../../widgets/cell/cell.ts';
import { showDropped } from '../../../widgets/cell/drop-file.ts';
import { CLUSTER_FILE, isWholeExport, NODE } from './cluster-file.ts';

const MEGABYTES_MAX = 100;
/** How much of the file is read at a time. Pausing between chunks keeps the page responsive. */
const CHUNK_BYTES = 150_000;
const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

/** Imports dropped files into cluster.yaml, whichever tab is open. Returns false if they contain no Nodes. */
export async function importDroppedCluster(cell: Cell, files: readonly File[]): Promise<boolean> {
  // A file this large must be a cluster export, so stream it instead of reading it all at once.
  if (files[0] && files[0].size > MANIFEST_CHARS_MAX) {
    await importClusterExport(cell, files[0]);
    return true;
  }
  const [content] = await Promise.all([readManifestFiles(files), cell.whenOpen()]);
  if (!NODE.test(content)) return false;
  // `resourceVersion` identifies an export whose List a script has split into separate documents.
  if (isWholeExport(content) || content.includes('resourceVersion'))
    await importClusterExport(cell, new Blob([content]));
  else await showDropped(cell, withFile(cell.text.peek(), CLUSTER_FILE, content.trimEnd()), CLUSTER_FILE);
  return true;
}

/**
 * Streams a cluster export into cluster.yaml, replacing its contents. Shows progress and errors as notices.
 */
export async function importClusterExport(cell: Cell, file: Blob): Promise<void> {
  const reading = new AbortController();
  async function* chunks(): AsyncIterable<Uint8Array> {
    for (let at = 0; at < file.size; at += CHUNK_BYTES) {
      const words = `Reading your cluster… ${Math.round((100 * at) / file.size)}%`;
      cell.notices.show('cluster', {
        tone: 'plain',
        message: words,
        actions: [{ label: 'Stop', press: () => reading.abort() }],
      });
      yield new Uint8Array(await file.slice(at, at + CHUNK_BYTES).arrayBuffer());
      reading.signal.throwIfAborted();
    }
  }
  try {
    if (file.size > MEGABYTES_MAX * 1e6) throw new InputError(`It’s larger than ${MEGABYTES_MAX} MB.`);
    const { yaml, nodes, pods } = await buildClusterYaml(decodeChunks(chunks()), pause);
    await pause();
    await cell.whenOpen();
    const text = withFile(cell.text.peek(), CLUSTER_FILE, yaml);
    // Open the plugin's tab: the reader edits that next, and thousands of YAML lines would be slow to render.
    cell.tabs.pick(cell.source.tab);
    cell.replace('new file', text);
    cell.notices.show('cluster', {
      tone: 'plain',
      message: `${CLUSTER_FILE} now has your ${formatCount(nodes, 'node')} and ${formatCount(pods, 'Pod')}, with their names, labels, requests and scheduling rules, and where they run. We removed everything else, such as ${REMOVED_FIELDS}.`,
    });
  } catch (error) {
    if (reading.signal.aborted) return;
    cell.notices.show('cluster', {
      tone: 'warning',
      message: `Couldn’t read your cluster. ${(error as Error).message.replaceAll('`', '')}`,
    });
  }
}
