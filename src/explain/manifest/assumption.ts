import type { Place } from './lines.ts';

/** Links name the assumptions that a reader has taken away, so these ids have to stay. */
export const assumptionIds = [
  'placeholders',
  'registry',
  'addresses',
  'ports',
  'size',
  'zones',
  'labels',
  'devices',
  'paths',
  'volumes',
  'images',
  'healthy',
  'non-root',
  'replaced',
  'webhooks',
  'Namespace',
  'StorageClass',
  'PriorityClass',
  'RuntimeClass',
  'ServiceAccount',
  'ConfigMap',
  'Secret',
  'PersistentVolumeClaim',
] as const;

export type AssumptionId = (typeof assumptionIds)[number];

/** Something that the reader's own cluster probably has, and that ours gets for their manifest. */
export interface Assumption {
  readonly id: AssumptionId;
  /** A sentence, with `code` in backticks. */
  readonly text: string;
  /** The first field that needs it. */
  readonly place?: Place | undefined;
}

/** Notes an assumption. Returns false if the reader has taken it away. */
export type Assume = (id: AssumptionId, text: string, place?: Place) => boolean;

/** An empty list, and the function that adds to it. */
export function assuming(without: readonly string[] = []): [Assumption[], Assume] {
  const assumptions: Assumption[] = [];
  const assume: Assume = (id, text, place) => {
    assumptions.push({ id, text, place });
    return !without.includes(id);
  };
  return [assumptions, assume];
}
