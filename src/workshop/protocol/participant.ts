/** A member of the class, and what they have solved. */
export interface Participant {
  /** Counts from 1 in the order of joining; who chose no name is known by it. */
  readonly number: number;
  readonly name: string;
  /** Milliseconds since 1970, by the instructor's clock, as `at` below. */
  readonly joined: number;
  readonly solved: readonly { readonly cell: string; readonly at: number }[];
  /** The goals, exercises and mysteries whose solution they opened before they had solved them, and the questions that they first got wrong. */
  readonly usedSolutions: readonly string[];
}
