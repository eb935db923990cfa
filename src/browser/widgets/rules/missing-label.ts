/** Finds a label that a step's plugin reads, but that no Pod of the run has. */
import type { KubeObject, TraceEvent } from '#engine';
import { ofKind } from '../../../explain/questions/run.ts';
import { ownRuleOf } from '../../../explain/step-rules.ts';
import { fileIn } from '../../../runtime/card-text.ts';

/** Matches `pod.metadata.labels?.team` and `labels['team']`, but not `node.labels.disk`. */
const LABEL_READ = /(?<![\w.])(?:pod\.metadata[?!]?\.)?labels[?!]?(?:\.(\w+)\b(?!\()|\.?\[['"](.+?)['"]\])/g;
/** Matches `const { team } = pod.metadata.labels`. */
const DESTRUCTURED = /\{\s*(\w+)[^{}]*\}\s*=\s*pod\.metadata[?!]?\.labels\b/g;

export function findMissingLabel(
  key: string,
  text: string,
  events: readonly TraceEvent[],
): string | undefined {
  if (ownRuleOf(key)?.file !== 'plugin.ts') return undefined;
  const code = (fileIn(text, 'plugin.ts') ?? '').replace(/\/\/.*/g, '');
  if (!code.includes('pod.metadata')) return undefined;
  const pods = ofKind(events, 'etcd.put')
    .map(({ data }) => data.value as Partial<KubeObject> | undefined)
    .filter((object) => object?.kind === 'Pod');
  const isMissing = (label: string): boolean =>
    pods.length > 0 && pods.every((pod) => pod?.metadata?.labels?.[label] === undefined);
  return [...code.matchAll(LABEL_READ), ...code.matchAll(DESTRUCTURED)]
    .map(([, name, quoted = '']) => name ?? quoted)
    .find(isMissing);
}
