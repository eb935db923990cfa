/** Hands the reader what they wrote in a step's card, as a file for a real cluster. */

import { clusterUseWarning } from '../../../explain/admission/advice.ts';
import { policyFileOf } from '../../../explain/admission/policy-file.ts';
import { comparisonOf } from '../../../explain/questions/comparison.ts';
import { type Files, fileIn } from '../../../runtime/card-text.ts';
import { downloadAs } from '../../base/dom/download.ts';
import { settingsIn, withSettings } from '../../pictures/close-ups/settings.ts';
import { longerMsOf, type PageRun } from '../../state/run/run.ts';
import type { Cell } from './cell.ts';
import { loadPlaces } from './load-places.ts';
import { mayShare } from './may-share.ts';

const CANCELED = 'Nothing was downloaded.';

/** `score.ts` gets the program, and `policy.yaml` the admission policy that it creates. Returns what to tell the reader. */
export async function downloadWork(cell: Cell, fileName: string): Promise<string> {
  await cell.keep();
  if (cell.origin.peek().waitsForRun) return 'This program came from a link. Read it, and press Run first.';
  if (fileName === 'policy.yaml') return downloadPolicy(cell, fileName);
  // In older saved work, switching the busy day off would also switch off the webhook's second call.
  const shown = settingsIn(cell.text.peek())['busyDay'] ? "'IfNeeded'" : "'Never'";
  const text = cell.text.peek().replace("busyDay ? 'IfNeeded' : 'Never'", shown);
  // A busy day needs the card's other files, which don't belong on a real cluster.
  const program = `${fileIn(withSettings(withSettings(text, { busyDay: false }), { busyDay: false }, await loadPlaces(cell.source)))}\n`;
  if (fileIn(text, 'scheduler.yaml') !== undefined) return downloadRule(cell, program, fileName);
  if (!(await save(cell, { [fileName]: program }))) return CANCELED;
  const run = fileName === 'webhook.ts' ? await freshRun(cell) : undefined;
  return clusterUseWarning(run?.events ?? [])?.replaceAll('`', '') ?? '';
}

/** False if the reader canceled. */
async function save(cell: Cell, files: Files): Promise<boolean> {
  if (!(await mayShare(cell, 'Download', files))) return false;
  for (const [name, text] of Object.entries(files))
    downloadAs(new Blob([text], { type: 'application/octet-stream' }), name);
  return true;
}

/** A scheduling rule is a plugin, a configuration, or both. A plugin that did nothing on the busy day stays behind. */
async function downloadRule(cell: Cell, program: string, fileName: string): Promise<string> {
  const { CONFIGURATION_FILE, configurationOf } = await import('./download-configuration.ts');
  const [text, run] = [cell.text.peek(), cell.store.run.peek()];
  const comparison = run?.cell?.code === text ? comparisonOf(run) : undefined;
  const hasPlugin = comparison?.days.some((day) => day.with.hasPluginActed) ?? true;
  let configuration: string | undefined;
  try {
    configuration = configurationOf(text, cell.source.original, hasPlugin);
  } catch {
    return 'Your scheduler.yaml has an error. Fix that first.';
  }
  const files = {
    ...((hasPlugin || !configuration) && { [fileName]: program }),
    ...(configuration && { [CONFIGURATION_FILE]: configuration }),
  };
  if (!(await save(cell, files))) return CANCELED;
  if (!configuration) return '';
  return hasPlugin
    ? `You also got your configuration. Add --config ${CONFIGURATION_FILE} to the extender’s command.`
    : `Your plugin made no difference, so you got your configuration instead. It needs no extender: start kube-scheduler with --config ${CONFIGURATION_FILE}.`;
}

async function downloadPolicy(cell: Cell, fileName: string): Promise<string> {
  const run = await freshRun(cell);
  if (longerMsOf(run)) return 'Your program took too long. Give it more time, and try again.';
  const file = run?.status === 'done' ? policyFileOf(run) : undefined;
  if (!file) return 'Your program has an error, or creates no policy. Fix that first.';
  return (await save(cell, { [fileName]: file.text })) ? file.warning : CANCELED;
}

async function freshRun(cell: Cell): Promise<PageRun | undefined> {
  await cell.run({ trigger: 'typing' });
  return cell.store.latest.peek();
}
