/** The reader's identity in a class, as saved in localStorage. */
import { browserStorage } from '../../browser/base/dom/browser-storage.ts';

export interface Member {
  readonly token: string;
  readonly number: number;
  readonly name: string;
  /**
   * Whether the member has agreed to send their votes and activity. Some saved records lack this
   * field, so those members are asked again.
   */
  readonly followsRoom?: true;
}

export const MEMBER_STORAGE_KEY = 'one-pod.class';

export const loadMember = (): Member | undefined =>
  (JSON.parse(browserStorage()?.getItem(MEMBER_STORAGE_KEY) ?? 'null') as Member | null) ?? undefined;

export const memberName = ({ name, number }: Member): string => name || `participant ${number}`;
