/** Types and helpers for comparing one step in the reader's edited run and in the original run. */

import type { ContainerLife, PodLife } from '../../questions/pod-life.ts';
import { causeIn } from '../../questions/pod-state.ts';
import { clipMessage } from '../sentence.ts';
import type { ProductItem } from './products.ts';

/** An item that only the edited Pod's products have, or only the original's. */
export type ChangedItem = ProductItem & { readonly isAdded: boolean };

/** A predicate, or a field such as `process.user`, which also matches the fields below it. */
export type ItemMatcher = string | ((item: ChangedItem) => boolean);

/** Says where a step's picture shows a difference. */
export interface PictureFocus {
  /** The names of the drawing's `Part`s to outline. */
  readonly outlined?: readonly string[] | undefined;
  /** The container to draw, in a picture that only has room for one. */
  readonly container?: string | undefined;
  /** How many of the run's events to draw, if later events would distract from the difference. */
  readonly position?: number | undefined;
}

/** How a step's own decision or result differs. Write its texts for someone who hasn't read that step. */
export interface StepDifference extends PictureFocus {
  /** A few words for the step's button, such as "node-2 is too small". */
  readonly title: string;
  /** One sentence about the edited run. It's the caption of the step's picture. */
  readonly summary: string;
  /** A second sentence, with the original's result, or a reason that the trace shows. */
  readonly detail?: string | undefined;
  /** A note for the card if this is the edited step, whose picture doesn't show `summary`. */
  readonly note?: string | undefined;
  /** Whether the Pod fails in this step. */
  readonly isFailure?: boolean;
  /** Matches the changed items that these texts account for (see product-changes.ts). */
  readonly covers?: readonly ItemMatcher[];
  /** The other lines that differ in what the step produced. They're shown below its picture. */
  readonly excerpt?: readonly string[];
  /** Whether one of the reader's rules made this difference. Its button is never folded away. */
  readonly isFromRule?: boolean;
  /** The last step of a difference that covers several. */
  readonly lastStep?: number;
  /** Whether this only repeats an earlier step's result. If so, it's only listed if nothing else is. */
  readonly isEcho?: boolean;
}

export interface AffectedStep extends StepDifference {
  readonly step: number;
  readonly lastStep: number;
}

/**
 * Compares one step in both runs. Returns undefined if it went the same way, or if the edited Pod never
 * reached it.
 */
export type StepComparison = (edited: PodLife, original: PodLife) => StepDifference | undefined;

/** Like `StepComparison`, for one container. `original` is undefined if the edit added the container. */
export type ContainerComparison = (
  edited: ContainerLife,
  original: ContainerLife | undefined,
  life: PodLife,
  originalLife: PodLife,
) => StepDifference | undefined;

/** Pairs each container with the original one of the same name, or else by position if all were renamed. */
export function pairContainers(
  edited: PodLife,
  original: PodLife,
): [ContainerLife, ContainerLife | undefined][] {
  const namesakeOf = ({ spec }: ContainerLife): ContainerLife | undefined =>
    original.containers.find((each) => each.spec.name === spec.name);
  const isRenamed = !edited.containers.some(namesakeOf);
  return edited.containers.map((each, index) => [
    each,
    isRenamed ? original.containers[index] : namesakeOf(each),
  ]);
}

/** Returns the container that corresponds to the original's first one, even if the edit put another before it. */
export const mainContainerOf = ({ containers }: PodLife, original: PodLife): ContainerLife | undefined =>
  containers.find(({ spec }) => spec.name === original.containers[0]?.spec.name) ?? containers[0];

/** Compares each container, and returns the first failure, or else the first difference. */
export const byContainer =
  (compare: ContainerComparison): StepComparison =>
  (edited, original) => {
    const differences = pairContainers(edited, original).flatMap(([container, before]) => {
      const difference = compare(container, before, edited, original);
      return difference ? { ...difference, container: container.spec.name } : [];
    });
    return differences.find(({ isFailure }) => isFailure) ?? differences[0];
  };

/** Returns the items that `others` doesn't have. */
export const except = (items: readonly string[], others: readonly string[]): string[] =>
  items.filter((item) => !others.includes(item));

/** Quotes the root cause of a wrapped error, as a sentence. */
export const quoteError = (message: string | undefined): string | undefined =>
  message ? `The error says: ${clipMessage(causeIn(message))}` : undefined;
