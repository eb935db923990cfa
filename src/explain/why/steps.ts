/** The steps of the book that a stuck Pod's diagnosis can link to, with their paths and topics. */
export const stepPaths = {
  1: '1-client/command-line/',
  8: '2-gate/defaulting-and-validation/',
  9: '2-gate/validating-admission/',
  12: '3-handoff/watch-fan-out/',
  13: '3-handoff/filter/',
  14: '3-handoff/score/',
  15: '3-handoff/bind/',
  16: '4-node/sync-pod/',
  17: '4-node/run-pod-sandbox/',
  18: '4-node/cni-add/',
  19: '4-node/image-pull/',
  20: '4-node/create-container/',
  21: '5-first-breath/runc/',
  22: '5-first-breath/pleg/',
  23: '5-first-breath/status-patch/',
  24: '7-life/first-request/',
  25: '7-life/deleting/',
  26: '7-life/coming-back/',
  27: '7-life/rollout/',
  28: '7-life/node-dies/',
} as const;

export type ExplainingStep = keyof typeof stepPaths;
export type AnswerStep = keyof typeof stepTopics;

/** Each step's topic, as a phrase that can follow "Step 13 explains". */
export const stepTopics = {
  12: 'how the scheduler learns about a Pod',
  13: 'how the scheduler rules out nodes',
  14: 'how the scheduler scores the nodes that fit',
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
