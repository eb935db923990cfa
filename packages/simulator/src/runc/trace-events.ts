/** The trace events of runc. */
export interface RuncEvents {
  'runc.called': {
    readonly operation: string;
    readonly container: string;
    readonly argv: readonly string[];
    readonly spec?: unknown;
  };
  'runc.syscall': {
    readonly container: string;
    readonly process: string;
    readonly call: string;
    readonly result?: string;
  };
  'runc.answered': {
    readonly operation: string;
    readonly container: string;
    readonly exitCode: number;
    readonly micros: number;
  };
}
