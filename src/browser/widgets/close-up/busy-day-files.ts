/** What a step's card does about the files that only its busy day reads. */
import { fileIn, withFile } from '../../../runtime/card-text.ts';
import { type Places, settingsIn, withSettings } from '../../pictures/close-ups/settings.ts';
import type { Cell } from '../cell/cell.ts';

export function connectBusyDay(cell: Cell): void {
  switchOnEdit(cell);
  offerProfiles(cell);
}

/** Whether the busy day is off, and switching it on would make the program read this file. */
export function isOnlyForBusyDay(text: string, file: string, places: Places | undefined): boolean {
  if (settingsIn(text, places)['busyDay'] !== false) return false;
  const reads = (program = ''): boolean => program.replace(/^\s*\/\/.*/gm, '').includes(file);
  const onePod = fileIn(text)?.replace(/^async function busyDay\(.*?^\}/ms, '');
  return !reads(onePod) && reads(fileIn(withSettings(text, { busyDay: true }, places)));
}

/** An edit in such a file would otherwise seem to do nothing. */
function switchOnEdit(cell: Cell): void {
  let before = cell.text.peek();
  cell.text.subscribe((text) => {
    const [file, last] = [cell.tab.peek(), before];
    before = text;
    // Reset, saved work and links change the text too, but not from inside the editor.
    const isTyped = document.getElementById(cell.source.key)?.querySelector('.text :focus');
    if (!file || !isTyped || fileIn(text, file) === fileIn(last, file)) return;
    queueMicrotask(() => {
      const [now, places] = [cell.text.peek(), cell.places.peek()];
      if (isOnlyForBusyDay(now, file, places))
        void cell.write(withSettings(now, { busyDay: true }, places), 'typed');
    });
  });
}

/** The program with a comparison that gives every Pod to this profile. */
export const withProfile = (text: string, profile: string): string =>
  withFile(
    text,
    undefined,
    (fileIn(text) ?? '').replace(
      /(compareSchedulers\(\{)(?:\s*profile: .*,$)?/m,
      (_, start) =>
        `${start}\n    profile: ${/^[\w.-]+$/.test(profile) ? `'${profile}'` : JSON.stringify(profile)},`,
    ),
  );

const PROFILES_MAX = 3;

function offerProfiles(cell: Cell): void {
  let offered = '';
  cell.store.run.subscribe((run) => {
    if (run?.cell?.key !== cell.source.key) return;
    const [started] = run.events;
    const names = (started?.kind === 'comparison.started' && started.data.unusedProfiles) || [];
    if (offered === `${names}`) return;
    offered = `${names}`;
    const actions = names.slice(0, PROFILES_MAX).map((name) => ({
      label: `Try ${name}`,
      press: () => void cell.write(withProfile(cell.text.peek(), name), 'solution'),
    }));
    const words = `No Pod asks for the profile ${names.join(' or ')}. You can try it on all of them.`;
    cell.notices.show('profile', names.length > 0 ? { tone: 'plain', words, actions } : undefined);
  });
}
