/** The trace events of calls to CNI plugins. */
export interface CniEvents {
  'cni.called': {
    readonly plugin: string;
    readonly command: string;
    readonly env: Readonly<Record<string, string>>;
    readonly stdin: unknown;
  };
  'cni.answered': {
    readonly plugin: string;
    readonly command: string;
    readonly stdout?: unknown;
    readonly error?: string;
    readonly micros: number;
  };
}
