/** The entry of rehearsal.js, which rehearses a manifest in the sandbox and sends the page each report. */
import { host } from '#engine';
import { BadInput, type Problem } from '../manifest/bad-input.ts';
import { rehearse } from './rehearse.ts';
import type { Report, Setup } from './report.ts';

export type Rehearsed = { readonly report: Report } | { readonly problem: Problem };

export async function showRehearsal(manifest: string, setup: Setup): Promise<void> {
  const send = (rehearsed: Rehearsed): void => host.output({ kind: 'object', value: { rehearsed } }, '');
  // The page has no use for the traces, and they'd keep every cluster in memory.
  host.clusterCreated = () => {};
  try {
    await rehearse(manifest, setup, { onProgress: (report) => send({ report }) });
  } catch (error) {
    if (!(error instanceof BadInput)) throw error;
    send({ problem: { message: error.message, quote: error.quote } });
  }
}
