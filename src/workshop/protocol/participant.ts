/** A member of the class, and what they have solved. */
export interface Participant {
  /** The participant's ID, counting from 1 in the order of joining. It's shown if they gave no name. */
  readonly number: number;
  readonly name: string;
  /** When they joined. Like `at` below, it's in milliseconds since 1970, by the server's clock. */
  readonly joined: number;
  readonly solved: readonly { readonly cell: string; readonly at: number }[];
  /** The goals, exercises and mysteries whose solution they opened before they had solved them, and the questions that they first got wrong. */
  readonly usedSolutions: readonly string[];
}
