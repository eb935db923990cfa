/**
 * Types for recording calls to custom plugins and admission hooks, so that a page can show them. These calls
 * aren't in the trace.
 */

export interface CallLabel {
  /** The name of the plugin or hook. */
  readonly callee: string;
  /** The method that was called, such as `score` or `review`. */
  readonly method: string;
  /** The name of the Pod or other object that the call is about. */
  readonly object: string;
  /** Identifies the call's input: the node's name for `filter` and `score`, or else the object's name. */
  readonly input: string;
}

export interface CallRecorder {
  /**
   * Runs `call`, records it, and passes on its result or error.
   * @param copyArguments returns a snapshot of the arguments by name. It only runs if the recorder saves this
   * call.
   */
  record<T>(label: CallLabel, copyArguments: () => object, call: () => T): T;
  /** Returns a scheduler plugin that acts like this one, and records its calls. */
  wrapPlugin<Plugin extends { readonly name: string }>(plugin: Plugin): Plugin;
  /**
   * Attributes the next `host.readerError` to the call with this `callee` and `input`, not the latest call.
   */
  blame(callee: string, input: string): void;
  /**
   * Sets the day (a round of a scheduler comparison, from 1) that later calls belong to. After `setDay()`
   * without an argument, calls aren't saved. Use 0 outside a comparison.
   */
  setDay(day?: number): void;
}
