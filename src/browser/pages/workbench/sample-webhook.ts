/**
 * Keeps the book's sample webhook and policy from affecting the reader's results. Adding a policy switches
 * the sample webhook off. Editing that webhook switches it on, and comments out the sample policy.
 */
import { computed } from '@preact/signals';
import { fileIn, isYaml, splitFiles, withFile } from '../../../runtime/card-text.ts';
import { type Places, readSettings, withSettings } from '../../pictures/close-ups/settings.ts';
import type { Cell } from '../../widgets/cell/cell.ts';

const FILE = 'webhook.ts';
const POLICY_FILE = 'policy.yaml';
const POLICY = /^[^#\n]*\bkind["']? *: *["']?(?:Mutating|Validating)AdmissionPolicy\b/m;

const hasPolicy = (text: string): boolean =>
  Object.entries(splitFiles(text).others).some(([name, content]) => isYaml(name) && POLICY.test(content));

/** Returns a function that comments out the sample policy if it's unedited, and shows a notice about that. */
function connectSamplePolicy(
  cell: Pick<Cell, 'source' | 'text' | 'notices' | 'write'>,
): (text: string) => string {
  const sample = fileIn(cell.source.original, POLICY_FILE) ?? '';
  const commented = sample.replace(/^(?=.)/gm, '# ');
  const press = (): void => cell.write(withFile(cell.text.peek(), POLICY_FILE, sample));
  // Close the notice once policy.yaml changes, so that its button can't overwrite the reader's own policy.
  cell.text.subscribe((text) => {
    if (fileIn(text, POLICY_FILE) !== commented) cell.notices.show('policy', undefined);
  });
  return (text) => {
    if (!POLICY.test(sample) || fileIn(text, POLICY_FILE) !== sample) return text;
    cell.notices.show('policy', {
      tone: 'plain',
      message: 'We commented out our sample policy, so only your webhook runs.',
      actions: [{ label: 'Run both', press }],
    });
    return withFile(text, POLICY_FILE, commented);
  };
}

/** Returns a function that amends each typed edit, if the workbench has a sample webhook. */
export function connectSampleWebhook(
  cell: Pick<Cell, 'source' | 'text' | 'notices' | 'write'>,
  places: Places = {},
): ((text: string) => string) | undefined {
  const { original } = cell.source;
  const { hasWebhook } = places;
  if (!hasWebhook) return undefined;
  const inWebhook = Object.fromEntries(Object.entries(places).filter(([, { file }]) => file === FILE));
  const isSample = (text: string): boolean =>
    fileIn(text, FILE)?.trim() ===
    fileIn(withSettings(original, readSettings(text, inWebhook), inWebhook), FILE)?.trim();
  const isOff = (text: string): boolean => readSettings(text, { hasWebhook })['hasWebhook'] === false;
  const switched = (text: string, isOn: boolean): string => withSettings(text, { hasWebhook: isOn }, places);
  const press = (): void => cell.write(switched(cell.text.peek(), true));
  const showNotice = (words: string | undefined): void =>
    cell.notices.show(
      'webhook',
      words ? { tone: 'plain', message: words, actions: [{ label: 'Switch it on', press }] } : undefined,
    );

  const withoutSamplePolicy = connectSamplePolicy(cell);
  let hadPolicy = false;
  const amendEdit = (text: string): string => {
    const before = cell.text.peek();
    if (fileIn(text, FILE) !== fileIn(before, FILE)) {
      if (!isSample(before)) return text;
      return switched(isSample(text) ? text : withoutSamplePolicy(text), true);
    }
    // Only switch the webhook off for the first policy, so that replacing a policy doesn't switch it off
    // again.
    hadPolicy = (hadPolicy && before !== original) || hasPolicy(before);
    if (hadPolicy || !hasPolicy(text) || !isSample(text)) return text;
    const amended = switched(text, false);
    if (amended !== text) showNotice('We switched off our sample webhook, so only your policy runs.');
    return amended;
  };
  const state = computed(() => {
    const text = cell.text.value;
    if (fileIn(text, FILE) === undefined || !isOff(text)) return 'on';
    return isSample(text) ? 'sample off' : 'own off';
  });
  let last = 'on';
  state.subscribe((now) => {
    if (now === 'own off') showNotice('Your webhook is switched off.');
    else if (now === 'on' || last === 'own off') showNotice(undefined);
    last = now;
  });
  return amendEdit;
}
