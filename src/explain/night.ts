/** The book's last page, on which the reader keeps intranet alive. Its code is in src/extras/rehearsal/night. */
export const NIGHT = {
  /** The ID by which an agenda names the task. */
  id: 'night',
  /** The key of the solved mark. */
  key: 'goals/night',
  /** The key of the card's draft. */
  cell: 'night/intranet.ts',
  path: '7-life/night/',
  title: 'Will intranet survive the night?',
  goal: 'Change `pod.yaml` until intranet starts, and survives a rollout, a drain and a power cut.',
} as const;
