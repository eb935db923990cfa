/** Switches off Mutate's sample webhook when the reader adds a policy. Otherwise, its changes would pass for the policy's. */
import { fileIn, isYaml, splitFiles } from '../../../runtime/card-text.ts';
import { type Places, settingsIn, withSettings } from '../../pictures/close-ups/settings.ts';
import type { Cell } from '../../widgets/cell/cell.ts';

const FILE = 'webhook.ts';
const POLICY = /^[^#\n]*\bkind["']? *: *["']?(?:Mutating|Validating)AdmissionPolicy\b/m;

const hasPolicy = (text: string): boolean =>
  Object.entries(splitFiles(text).others).some(([name, content]) => isYaml(name) && POLICY.test(content));

function runsSample(text: string, original: string, places: Places): boolean {
  const settings = settingsIn(text, places);
  const sample = fileIn(withSettings(original, settings, places), FILE);
  return settings['hasWebhook'] === true && fileIn(text, FILE)?.trim() === sample?.trim();
}

export function switchOffSample(
  cell: Pick<Cell, 'source' | 'text' | 'notices' | 'write' | 'amendEdit'>,
  places: Places = {},
): void {
  const { original } = cell.source;
  const switchOn = (): void =>
    void cell.write(withSettings(cell.text.peek(), { hasWebhook: true }, places), 'typed');
  let hadPolicy = false;
  cell.amendEdit = (text) => {
    const before = cell.text.peek();
    // A reader who has run both keeps both, even while they replace their policy.
    hadPolicy = before !== original && (hadPolicy || hasPolicy(before));
    if (hadPolicy || !hasPolicy(text) || !runsSample(text, original, places)) return text;
    cell.notices.show('sample', {
      tone: 'plain',
      words: 'We switched off our sample webhook, so the table only shows what your policy does.',
      actions: [{ label: 'Switch it on', press: switchOn }],
    });
    return withSettings(text, { hasWebhook: false }, places);
  };
  cell.text.subscribe((text) => {
    if (cell.notices.byName.peek()['sample'] && settingsIn(text, places)['hasWebhook'])
      cell.notices.show('sample', undefined);
  });
}
