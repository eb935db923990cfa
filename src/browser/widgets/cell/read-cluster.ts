/** Puts what the reader brings from their own cluster into a card's file, without the fields that hold passwords. */

import { clusterYamlOf } from '../../../engine/comparison/from-export.ts';
import { listed } from '../../../engine/display/listed.ts';
import { REMOVED_FIELDS } from '../../../engine/export/cluster-yaml.ts';
import { InputError } from '../../../engine/export/shape.ts';
import { withoutEnv } from '../../../explain/why/without-env.ts';
import { decodedChunks } from '../../../runtime/bridge/decoded-text.ts';
import { withFile } from '../../../runtime/card-text.ts';
import { counted } from '../../base/words/count-words.ts';
import { withSettings } from '../../pictures/close-ups/settings.ts';
import type { Cell } from './cell.ts';

const MEGABYTES_MAX = 100;
/** The page can answer keys and clicks between two chunks. */
const CHUNK_BYTES = 150_000;
const pause = (): Promise<void> => new Promise((resolve) => setTimeout(resolve));

/** An export replaces the file, and the picture switches to the busy day. */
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
    const text = withSettings(withFile(cell.text.peek(), name, yaml), { busyDay: true }, cell.places.peek());
    // The function is what the reader edits next, and thousands of lines would take a while to show.
    cell.pickedTab.value = undefined;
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

/** Any other text goes where the cursor is. */
export async function pasteCleaned(cell: Cell, pasted: string): Promise<void> {
  try {
    const { text, removed } = withoutEnv(pasted);
    const editor = await cell.edit();
    editor?.insert(text);
    if (!editor || removed.length === 0) return;
    cell.notices.show('cluster', {
      tone: 'plain',
      words: `Pasted without ${listed(removed)}, which can hold passwords. Everything else is saved, and goes into links.`,
    });
  } catch (error) {
    if (!(error instanceof InputError)) throw error;
    cell.notices.show('cluster', { tone: 'warning', words: `Nothing was pasted. ${error.message}` });
  }
}
