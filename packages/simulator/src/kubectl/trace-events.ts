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
    /** The kubeconfig files, in the order in which they were read. Omitted for the default kubeconfig. */
    readonly files?: readonly KubeconfigFile[];
  };
  /** No kubeconfig file has the context that `--context` or `current-context` names. */
  'context.missing': { readonly context: string; readonly files: readonly KubeconfigFile[] };
  /** The context's user has no credentials, so kubectl prompts for a username instead of connecting. */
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
