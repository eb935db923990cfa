/** Detects whether pasted or dropped text is a kubectl export of a cluster. */
export const CLUSTER_FILE = 'cluster.yaml';

/** Matches the start of the `items` of a List in YAML or JSON, so it also detects a truncated export. */
const LIST = /^(?:items:\s*\n\s*- |\s*"items": *\[)/m;
export const NODE = /\bkind\W+Node\b/;

export const isWholeExport = (text: string): boolean => LIST.test(text) && NODE.test(text);
