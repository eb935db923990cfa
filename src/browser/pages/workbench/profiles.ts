/** Offers to try a pasted scheduler's profile that no Pod asks for. */
import { fileIn, withFile } from '../../../runtime/card-text.ts';
import type { Cell } from '../../widgets/cell/cell.ts';

/** The program with a comparison that gives every Pod to this profile. */
export const withProfile = (text: string, profile: string): string =>
  withFile(
    text,
    undefined,
    (fileIn(text) ?? '').replace(
      /(compareSchedulers\(\{)(?:\s*profile: .*,$)?/m,
      (_, start) =>
        `${start}\n  profile: ${/^[\w.-]+$/.test(profile) ? `'${profile}'` : JSON.stringify(profile)},`,
    ),
  );

const PROFILES_MAX = 3;

export function offerProfiles(cell: Cell): void {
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
