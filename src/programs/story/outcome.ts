import type { Cluster } from '#engine';
import type { Service } from '../../engine/api/generated/core-v1.ts';
import type { Attempt } from './read/documents.ts';
import type { Family } from './read/family.ts';
import type { Sent } from './read/passage.ts';
import type { RunIndex } from './read/run.ts';
import type { ServiceRequest } from './story.ts';

/** How a run has ended. */
export interface Outcome {
  readonly cluster: Cluster;
  readonly run: RunIndex;
  readonly attempts: readonly Attempt[];
  readonly followed: Attempt;
  readonly family: Family;
  /** A controller's request for the followed Pod. */
  readonly podSent: Sent | undefined;
  readonly service: Service | undefined;
  readonly request: ServiceRequest | undefined;
}
