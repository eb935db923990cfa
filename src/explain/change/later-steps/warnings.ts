/** Finds the warnings about a Pod, in the API server's answer and in the Pod's Events. */
import { findPodHistory } from '../../questions/pod-history.ts';
import type { PodLife } from '../../questions/pod-life.ts';
import { warnedLevelOf, warningsOf } from '../../questions/requests.ts';

interface PodWarning {
  readonly author: string;
  readonly message: string;
}

/** Returns the first warning that only the edited Pod gets. */
export function findNewWarning(edited: PodLife, original: PodLife): PodWarning | undefined {
  const before = listWarnings(original).map(({ message }) => message);
  return listWarnings(edited).find(({ message }) => !before.includes(message));
}

const listWarnings = ({ run, key, request }: PodLife): PodWarning[] => [
  ...warningsOf(request).map((message) => ({
    author: warnedLevelOf([message]) ? 'PodSecurity' : 'The API server',
    message: message.replace(/^Validation failed for .*?': /, ''),
  })),
  ...(findPodHistory(run, key)?.reports ?? [])
    .filter(({ type }) => type === 'Warning')
    .map(({ message = '' }) => ({ author: 'An Event', message })),
];
