/**
 * Keeps our sample webhook out of a policy's results. Adding a policy switches the sample off, and editing the sample
 * switches it on.
 */
import { computed } from '@preact/signals';
import { fileIn, isYaml, splitFiles } from '../../../runtime/card-text.ts';
import { type Places, settingsIn, withSettings } from '../../pictures/close-ups/settings.ts';
import type { Cell } from '../../widgets/cell/cell.ts';

const FILE = 'webhook.ts';
const POLICY = /^[^#\n]*\bkind["']? *: *["']?(?:Mutating|Validating)AdmissionPolicy\b/m;

const hasPolicy = (text: string): boolean =>
  Object.entries(splitFiles(text).others).some(([name, content]) => isYaml(name) && POLICY.test(content));

export function connectSampleWebhook(
  cell: Pick<Cell, 'source' | 'text' | 'notices' | 'write' | 'amendEdit'>,
  places: Places = {},
): void {
  const { original } = cell.source;
  const { hasWebhook } = places;
  if (!hasWebhook) return;
  const inWebhook = Object.fromEntries(Object.entries(places).filter(([, { file }]) => file === FILE));
  const isSample = (text: string): boolean =>
    fileIn(text, FILE)?.trim() ===
    fileIn(withSettings(original, settingsIn(text, inWebhook), inWebhook), FILE)?.trim();
  const isOff = (text: string): boolean => settingsIn(text, { hasWebhook })['hasWebhook'] === false;
  const switched = (text: string, isOn: boolean): string => withSettings(text, { hasWebhook: isOn }, places);
  const press = (): void => void cell.write(switched(cell.text.peek(), true), 'typed');
  const say = (words: string | undefined): void =>
    cell.notices.show(
      'webhook',
      words ? { tone: 'plain', words, actions: [{ label: 'Switch it on', press }] } : undefined,
    );

  let hadPolicy = false;
  cell.amendEdit = (text) => {
    const before = cell.text.peek();
    if (fileIn(text, FILE) !== fileIn(before, FILE))
      return isOff(text) && isSample(before) ? switched(text, true) : text;
    // A reader who has run both keeps both, even while they replace their policy.
    hadPolicy = (hadPolicy && before !== original) || hasPolicy(before);
    if (hadPolicy || !hasPolicy(text) || !isSample(text)) return text;
    const amended = switched(text, false);
    if (amended !== text) say('We switched off our sample webhook, so the table only shows your policy.');
    return amended;
  };
  const state = computed(() => {
    const text = cell.text.value;
    if (fileIn(text, FILE) === undefined || !isOff(text)) return 'on';
    return isSample(text) ? 'sample off' : 'own off';
  });
  let last = 'on';
  state.subscribe((now) => {
    if (now === 'own off') say('Your webhook is switched off.');
    else if (now === 'on' || last === 'own off') say(undefined);
    last = now;
  });
}
