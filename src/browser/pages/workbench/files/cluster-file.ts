/** Recognizes a cluster in what the reader pastes or drops. */
export const CLUSTER_FILE = 'cluster.yaml';

/** kubectl prints a List, in YAML or JSON. One that was cut off still starts like one. */
const LIST = /^(?:items:\s*\n\s*- |\s*"items": *\[)/m;
export const NODE = /\bkind\W+Node\b/;

export const isWholeExport = (text: string): boolean => LIST.test(text) && NODE.test(text);
