/** The steps that a Pod can be at, and their pages in the book. */
export const stepPaths = {
  12: '3-handoff/watch-fan-out/',
  13: '3-handoff/filter/',
  15: '3-handoff/bind/',
  16: '4-node/sync-pod/',
  17: '4-node/run-pod-sandbox/',
  18: '4-node/cni-add/',
  19: '4-node/image-pull/',
  20: '4-node/create-container/',
  21: '5-first-breath/runc/',
  22: '5-first-breath/pleg/',
  23: '5-first-breath/status-patch/',
} as const;

export type AnswerStep = keyof typeof stepPaths;

/** What follows "Step 13 explains". */
export const stepTopics: Readonly<Record<AnswerStep, string>> = {
  12: 'how the scheduler learns about a Pod',
  13: 'how the scheduler rules out nodes',
  15: 'how a Pod is bound to its node',
  16: 'what the kubelet does before it starts a Pod',
  17: "what a Pod's sandbox is",
  18: 'how a Pod gets its IP address',
  19: 'how a node pulls an image',
  20: 'how a container is created',
  21: 'how runc starts your program',
  22: 'how the kubelet notices that a container has started or exited',
  23: 'when a Pod counts as ready',
};

export const stepRange = (from: AnswerStep, to: AnswerStep): string =>
  from === to ? `Step ${from}` : `Steps ${from}–${to}`;
