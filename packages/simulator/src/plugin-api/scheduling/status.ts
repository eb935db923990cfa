/**
 * What a plugin decided, and what the scheduler does next:
 * - `Success`: the scheduler continues.
 * - `Skip`: the scheduler leaves out this plugin's Filter or Score. If a Bind plugin skips, the next one is tried.
 * - `Unschedulable`: the Pod can't run here now, but deleting other Pods might help.
 * - `UnschedulableAndUnresolvable`: deleting other Pods wouldn't help, either.
 * - `Wait`: the scheduler delays the binding (only for Permit).
 * - `Pending`: the Pod waits for another component.
 * - `Error`: something went wrong, so the scheduler tries the Pod again later.
 */
export type Code =
  'Success' | 'Error' | 'Unschedulable' | 'UnschedulableAndUnresolvable' | 'Wait' | 'Skip' | 'Pending';

/** A plugin's decision and the reasons for it, which appear in the `FailedScheduling` event. */
export class Status {
  readonly code: Code;
  readonly reasons: readonly string[];
  /** The name of the plugin that returned this Status. The scheduler fills it in. */
  readonly plugin: string;

  constructor(code: Code, reasons: readonly string[] = [], plugin = '') {
    this.code = code;
    this.reasons = reasons;
    this.plugin = plugin;
  }

  /** The Pod doesn't fit now, but might if other Pods were deleted. */
  static unschedulable(...reasons: string[]): Status {
    return new Status('Unschedulable', reasons);
  }

  /** The Pod doesn't fit, and deleting other Pods wouldn't help. */
  static unresolvable(...reasons: string[]): Status {
    return new Status('UnschedulableAndUnresolvable', reasons);
  }

  static error(...reasons: string[]): Status {
    return new Status('Error', reasons);
  }

  static skip(): Status {
    return new Status('Skip');
  }

  static wait(...reasons: string[]): Status {
    return new Status('Wait', reasons);
  }

  static pending(...reasons: string[]): Status {
    return new Status('Pending', reasons);
  }

  get rejected(): boolean {
    return (
      this.code === 'Unschedulable' || this.code === 'UnschedulableAndUnresolvable' || this.code === 'Pending'
    );
  }

  get message(): string {
    return this.reasons.join(', ');
  }

  withPlugin(plugin: string): Status {
    return this.plugin === plugin ? this : new Status(this.code, this.reasons, plugin);
  }
}
