/** Who this browser is in the class. */
import { browserStorage } from '../../browser/base/dom/browser-storage.ts';

export interface Member {
  readonly token: string;
  readonly number: number;
  readonly name: string;
  /** They've agreed to send their votes and activity. Someone who joined in an earlier release is asked again. */
  readonly followsRoom?: true;
}

export const MEMBER = 'one-pod.class';

export const savedMember = (): Member | undefined =>
  (JSON.parse(browserStorage()?.getItem(MEMBER) ?? 'null') as Member | null) ?? undefined;

export const memberName = ({ name, number }: Member): string => name || `participant ${number}`;
