/** The trace events of kubectl. */
import type { KubeconfigFile } from './clientcmd/kubeconfig.ts';

export interface KubectlEvents {
  'command.started': { readonly line: string };
  'kubeconfig.loaded': {
    readonly path: string;
    readonly context: string;
    readonly server: string;
    readonly user: string;
    readonly namespace: string;
    readonly cluster: string;
    /** Whether the discovery cache already knows this server. */
    readonly isCached: boolean;
    /** The files in the order in which they were read. Left out for the administrator's own kubeconfig. */
    readonly files?: readonly KubeconfigFile[];
  };
  /** None of the files has the context that `--context` or `current-context` names. */
  'context.missing': { readonly context: string; readonly files: readonly KubeconfigFile[] };
  /** The context's user has no credentials, so kubectl asks for a name instead of calling the server. */
  'credentials.missing': {
    readonly context: string;
    readonly cluster: string;
    readonly server: string;
    readonly files: readonly KubeconfigFile[];
  };
  'object.built': { readonly object: unknown };
  'command.finished': {
    readonly line: string;
    readonly exitCode: number;
    readonly stdout: string;
    readonly stderr: string;
  };
}
