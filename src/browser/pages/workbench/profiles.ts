/** If scheduler.yaml has a profile that no Pod names in its `schedulerName`, offers to try it on all Pods. */
import { fileIn, withFile } from '../../../runtime/card-text.ts';
import type { Cell } from '../../widgets/cell/cell.ts';

/** Sets the `profile` option in the program's `compareSchedulers` call, so that it schedules every Pod. */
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
  cell.state.shown.subscribe((run) => {
    if (!run) return;
    const [started] = run.events;
    const names = (started?.kind === 'comparison.started' && started.data.unusedProfiles) || [];
    if (offered === `${names}`) return;
    offered = `${names}`;
    const actions = names.slice(0, PROFILES_MAX).map((name) => ({
      label: `Try ${name}`,
      press: () => cell.replace('change', withProfile(cell.text.peek(), name)),
    }));
    const words = `No Pod asks for the profile ${names.join(' or ')}. You can try it on all of them.`;
    cell.notices.show('profile', names.length > 0 ? { tone: 'plain', message: words, actions } : undefined);
  });
}
