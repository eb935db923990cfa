/** What a server and the thread with the user's program send each other. */

export interface ThreadData<Options> {
  readonly options: Options;
  /** Shared memory with the id of the last call that the thread has started. It's readable while the thread is stuck. */
  readonly lastStarted: Float64Array;
}

/** A request to the thread. One without `input` is a ping, which checks that the thread still responds. */
export interface ThreadCall<Input> {
  readonly id: number;
  readonly input?: Input;
}

export type OutputOrError<Output> = { readonly output: Output } | { readonly error: string };

/** The reply with this id describes the program, or says why it can't be used. */
export const STARTUP_REPLY_ID = 0;

export type ThreadReply<Output> = { readonly id: number } & OutputOrError<Output>;
