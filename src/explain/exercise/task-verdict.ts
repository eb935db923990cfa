/** How a program did on a goal or exercise, as judged by the reader's page. Either field can be `''`. */
export interface TaskVerdict {
  /** The key under which the goal or exercise is saved. */
  readonly task: string;
  /** A sentence about the result, such as the goal's hint. */
  readonly verdict: string;
}
