import type { LogSummary } from '../linux/log-files.ts';

/** The trace events of a kubelet, and of its calls to the container runtime. */
export interface KubeletEvents {
  /** A stopped kubelet has started again, without its earlier state. */
  'kubelet.started': { readonly node: string };
  'kubelet.pod': {
    readonly pod: string;
    readonly operation: 'ADD' | 'UPDATE' | 'RECONCILE' | 'DELETE' | 'REMOVE' | 'SYNC';
  };
  'sync.started': { readonly pod: string; readonly updateType: string; readonly phase: string };
  'sync.finished': { readonly pod: string; readonly error?: string };
  'volume.mounted': { readonly pod: string; readonly volume: string; readonly plugin: string };
  'volume.unmounted': { readonly pod: string };
  /** A probe has run. A success is only traced if the previous result was different. */
  'probe.finished': {
    readonly pod: string;
    readonly container: string;
    readonly probe: 'startup' | 'readiness' | 'liveness';
    readonly result: 'success' | 'failure' | 'unknown';
    readonly output: string;
  };
  /**
   * The Pod lifecycle event generator (PLEG) has polled the runtime for all containers, or only those of
   * `pod`. `changed` is the number of Pods whose containers changed.
   */
  'pleg.checked': { readonly pod?: string; readonly changed: number; readonly error?: string };
  'pleg.event': { readonly pod: string; readonly type: string; readonly container: string };
  'status.generated': { readonly pod: string; readonly version: number; readonly status: unknown };
  /** The kubelet has tried to read a container's log file, to answer a client's request. */
  'log.read': {
    readonly pod: string;
    readonly container: string;
    readonly id: string;
    readonly path: string;
    /** A summary of the log file. Absent if the file doesn't exist. */
    readonly log?: LogSummary;
    /** The number of lines sent to the client, excluding any that are streamed later. */
    readonly sent: number;
  };
  'cri.called': {
    readonly service: 'RuntimeService' | 'ImageService';
    readonly method: string;
    readonly request: unknown;
  };
  'cri.answered': {
    readonly service: 'RuntimeService' | 'ImageService';
    readonly method: string;
    readonly response?: unknown;
    readonly error?: string;
    readonly micros: number;
  };
}
