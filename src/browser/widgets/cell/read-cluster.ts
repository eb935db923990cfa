/** Puts a whole export of the reader's cluster into a card's file, with only the fields that scheduling needs. */

import { clusterYamlOf } from '../../../engine/workbench/comparison/from-export.ts';
import { REMOVED_FIELDS } from '../../../engine/workbench/export/cluster-yaml.ts';
import { InputError } from '../../../engine/workbench/export/shape.ts';
import { decodedChunks } from '../../../runtime/bridge/decoded-text.ts';
import { withFile } from '../../../runtime/card-text.ts';
import { counted } from '../../base/words/count-words.ts';
import type { Cell } from './cell.ts';

const MEGABYTES_MAX = 100;
/** The page can answer keys and clicks between two chunks. */
const CHUNK_BYTES = 150_000;
const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

/** An export replaces the file. */
export async function readCluster(cell: Cell, name: string, file: Blob): Promise<void> {
  const reading = new AbortController();
  async function* chunks(): AsyncIterable<Uint8Array> {
    for (let at = 0; at < file.size; at += CHUNK_BYTES) {
      const words = `Reading your cluster… ${Math.round((100 * at) / file.size)}%`;
      cell.notices.show('cluster', {
        tone: 'plain',
        words,
        actions: [{ label: 'Stop', press: () => reading.abort() }],
      });
      yield new Uint8Array(await file.slice(at, at + CHUNK_BYTES).arrayBuffer());
      reading.signal.throwIfAborted();
    }
  }
  try {
    if (file.size > MEGABYTES_MAX * 1e6) throw new InputError(`It’s larger than ${MEGABYTES_MAX} MB.`);
    const { yaml, nodes, pods } = await clusterYamlOf(decodedChunks(chunks()), pause);
    await pause();
    await cell.keep();
    const text = withFile(cell.text.peek(), name, yaml);
    // The function is what the reader edits next, and thousands of lines would take a while to show.
    cell.pickedTab.value = cell.source.tab;
    await cell.write(text, 'solution');
    cell.notices.show('cluster', {
      tone: 'plain',
      words: `${name} now has your ${counted(nodes, 'node')} and ${counted(pods, 'Pod')}, with their names, labels, requests and scheduling rules, and where they run. We removed everything else, such as ${REMOVED_FIELDS}.`,
    });
  } catch (error) {
    if (reading.signal.aborted) return;
    cell.notices.show('cluster', {
      tone: 'warning',
      words: `Couldn’t read your cluster. ${(error as Error).message.replaceAll('`', '')}`,
    });
  }
}
