import type { FieldPlace } from './lines.ts';

/** The ids of all assumptions. Don't rename them: shared links list the ones that a reader turned off. */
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

/**
 * Something that the reader's cluster probably has, such as a Secret, and that we add to the simulated
 * cluster so that their manifest works.
 */
export interface Assumption {
  readonly id: AssumptionId;
  /** A sentence, with `code` in backticks. */
  readonly text: string;
  /** The first field in the manifest that depends on the assumption. */
  readonly place?: FieldPlace | undefined;
}

/** Records an assumption. Returns false if the reader has turned it off. */
export type Assume = (id: AssumptionId, text: string, place?: FieldPlace) => boolean;

/**
 * Returns an empty list of assumptions, and a function that adds to it. `without` has the ids that are turned
 * off.
 */
export function createAssumptionList(without: readonly string[] = []): [Assumption[], Assume] {
  const assumptions: Assumption[] = [];
  const assume: Assume = (id, text, place) => {
    assumptions.push({ id, text, place });
    return !without.includes(id);
  };
  return [assumptions, assume];
}
