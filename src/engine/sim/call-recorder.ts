/** How the engine reports the calls of custom plugins and hooks to a host that shows them. None of this is in the trace. */

export interface CallLabel {
  /** The name of the plugin or hook. */
  readonly callee: string;
  /** Such as `score` or `review`. */
  readonly method: string;
  /** The name of the Pod or other object that the call is about. */
  readonly object: string;
  /** The node's name for `filter` and `score`, and otherwise the object's. */
  readonly input: string;
}

export interface CallRecorder {
  /**
   * Makes a call, and returns or throws what it does.
   * @param copyArguments returns the arguments by name, in a form that won't change. It only runs if the call is kept.
   */
  record<T>(label: CallLabel, copyArguments: () => object, call: () => T): T;
  /** Returns a scheduler plugin that acts like this one, and records its calls. */
  wrapPlugin<Plugin extends { readonly name: string }>(plugin: Plugin): Plugin;
  /** Says which call the next `host.readerError` is about, if that may not be the last one. */
  blame(callee: string, input: string): void;
  /** The next calls belong to this day of a comparison, counted from 1. Without a day, they aren't kept. */
  setDay(day?: number): void;
}
