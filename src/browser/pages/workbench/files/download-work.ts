/** Downloads what the reader wrote on a workbench, as files for a real cluster. */

import { clusterUseWarning } from '../../../../explain/admission/advice.ts';
import { readDownloadableRules } from '../../../../explain/admission/policy-file.ts';
import { readComparison } from '../../../../explain/questions/comparison.ts';
import { type Files, isYaml } from '../../../../runtime/card-text.ts';
import { parseCard } from '../../../../runtime/parse-card.ts';
import { downloadAs } from '../../../base/dom/download.ts';
import { load } from '../../../base/loading/load.ts';
import { hasEditedCode } from '../../../pictures/close-ups/settings.ts';
import { isCurrent, longerMsOf, type PageRun } from '../../../state/run/run.ts';
import type { Cell } from '../../../widgets/cell/cell.ts';
import { collectRuleFiles } from './rule-files.ts';
import { PROFILE_LINE } from './with-rule.ts';

const [WEBHOOK_FILE, POLICY_FILE] = ['webhook.ts', 'policy.yaml'];

/** Downloads `fileName`, which the button names, and any related files. Returns a message for the reader. */
export async function downloadWork(cell: Cell, fileName: string): Promise<string> {
  await cell.whenOpen();
  if (cell.origin.peek().waitsForRun)
    return 'This program came from a link, a handout or a file. Read it, and press Run first.';
  const text = cell.text.peek();
  const card = parseCard(text);
  if (!('scheduler.yaml' in card.others))
    return downloadAdmission(cell, collectRuleFiles(card, WEBHOOK_FILE), fileName);
  // Ignore the `profile:` line, which the page adds when the reader tries a scheduler profile.
  const isEdited = hasEditedCode(text.replace(PROFILE_LINE, ''), cell.source.original, cell.places);
  return downloadScheduling(cell, collectRuleFiles(card, fileName), isEdited);
}

function downloadFiles(files: Files): void {
  for (const [name, text] of Object.entries(files))
    downloadAs(new Blob([text], { type: 'application/octet-stream' }), name);
}

function describeImports(code: Files): string {
  const [rule, ...imported] = Object.keys(code);
  if (imported.length === 0) return '';
  return `You also got ${new Intl.ListFormat('en').format(imported)}, which ${rule} needs. Keep the files in one folder.`;
}

/**
 * Downloads a scheduler plugin, a configuration, or both. If there's a configuration, an unedited plugin that
 * had no effect is left out.
 */
async function downloadScheduling(cell: Cell, code: Files, isEdited: boolean): Promise<string> {
  const { CONFIGURATION_FILE, configurationOf } = await load(
    'the download',
    () => import('./download-configuration.ts'),
  );
  const [text, run] = [cell.text.peek(), cell.state.shown.peek()];
  const comparison = run && isCurrent(run.cell, text) ? readComparison(run) : undefined;
  const hasPlugin = isEdited || (comparison?.days.some((day) => day.with.hasPluginActed) ?? true);
  let configuration: string | undefined;
  try {
    configuration = configurationOf(text, cell.source.original, hasPlugin);
  } catch {
    return 'Your scheduler.yaml has an error. Fix that first.';
  }
  const files = {
    ...((hasPlugin || !configuration) && code),
    ...(configuration && { [CONFIGURATION_FILE]: configuration }),
  };
  downloadFiles(files);
  if (!configuration) return describeImports(code);
  return hasPlugin
    ? `You also got your configuration. Add --config ${CONFIGURATION_FILE} to the extender’s command. ${describeImports(code)}`.trim()
    : `Your plugin made no difference, so you got your configuration instead. It needs no extender: start kube-scheduler with --config ${CONFIGURATION_FILE}.`;
}

/**
 * Downloads a webhook, a policy, or both. Runs the program first, to learn which it uses and to get the
 * policy's binding.
 */
async function downloadAdmission(cell: Cell, code: Files, fileName: string): Promise<string> {
  const run = await freshRun(cell);
  if (longerMsOf(run)) return 'Your program took too long. Give it more time, and try again.';
  const { others } = parseCard(cell.text.peek());
  const yamlFiles = Object.entries(others).flatMap(([name, text]) => (isYaml(name) ? text : []));
  const { policy, hasWebhook } = run ? readDownloadableRules(run, yamlFiles) : {};
  if (!policy && !hasWebhook) return 'Your program has an error, or has no rule. Fix that first.';
  const files = {
    ...(policy && { [POLICY_FILE]: policy.text }),
    ...(hasWebhook && code),
  };
  downloadFiles(files);
  const other = [POLICY_FILE, WEBHOOK_FILE].find((name) => name in files && name !== fileName);
  const got =
    fileName in files
      ? `You also got your ${other}.`
      : `Only a ${policy ? 'policy' : 'webhook'} ran, so you got your ${other} instead.`;
  const warnings = [policy?.warning, clusterUseWarning(run?.events ?? [])?.replaceAll('`', '')];
  return [other && got, hasWebhook && describeImports(code), ...warnings].filter(Boolean).join(' ');
}

async function freshRun(cell: Cell): Promise<PageRun | undefined> {
  await cell.run({ purpose: 'typing' });
  return cell.state.ended.peek();
}
