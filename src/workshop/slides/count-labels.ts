/** The singular and plural of the words after a count of participants, for the slides and the presenter. */
const labels = {
  stuck: ['is stuck', 'are stuck'],
  trying: ['is trying', 'are trying'],
  'not started': ['hasn’t started', 'haven’t started'],
  offline: ['is offline', 'are offline'],
  done: ['is done', 'are done'],
  voted: ['has voted', 'have voted'],
  sent: ['has sent a plugin', 'have sent a plugin'],
  run: ['has run', 'have run'],
} as const;

export type CountKind = keyof typeof labels;

/** Returns the end of a sentence such as "1 of 2 is done". */
export const labelForCount = (kind: CountKind, count: number): string => labels[kind][count === 1 ? 0 : 1];
