/** The types for the contents of a kubeconfig. Source: k8s.io/client-go/tools/clientcmd/api/v1/types.go. */

/** A kubeconfig, or several that have been merged: clusters, users and contexts by their names. */
export interface Config {
  readonly clusters: ReadonlyMap<string, ClusterEntry>;
  readonly users: ReadonlyMap<string, AuthInfo>;
  readonly contexts: ReadonlyMap<string, ContextEntry>;
  readonly currentContext: string;
  /** Fields that have no effect here, but are preserved when the file is rewritten. */
  readonly kept?: { readonly preferences?: unknown; readonly extensions?: unknown };
}

/** A server to connect to. Paths are relative to the file that has the entry. */
export interface ClusterEntry {
  readonly server?: string;
  readonly 'tls-server-name'?: string;
  readonly 'insecure-skip-tls-verify'?: boolean;
  readonly 'certificate-authority'?: string;
  readonly 'certificate-authority-data'?: string;
  readonly 'proxy-url'?: string;
  readonly 'disable-compression'?: boolean;
  readonly extensions?: readonly { readonly name: string; readonly extension: unknown }[];
}

/** A user's credentials. */
export interface AuthInfo {
  readonly 'client-certificate'?: string;
  readonly 'client-certificate-data'?: string;
  readonly 'client-key'?: string;
  readonly 'client-key-data'?: string;
  readonly token?: string;
  readonly tokenFile?: string;
  readonly as?: string;
  readonly 'as-uid'?: string;
  readonly 'as-groups'?: readonly string[];
  readonly 'as-user-extra'?: Readonly<Record<string, readonly string[]>>;
  readonly username?: string;
  readonly password?: string;
  readonly 'auth-provider'?: {
    readonly name?: string;
    readonly config?: Readonly<Record<string, string>> | null;
  };
  readonly exec?: ExecConfig;
}

/** A credential plugin: a program that kubectl runs to get a token or a certificate. */
export interface ExecConfig {
  readonly apiVersion?: string;
  readonly command?: string;
  readonly args?: readonly string[] | null;
  readonly env?: readonly { readonly name: string; readonly value: string }[] | null;
  readonly provideClusterInfo?: boolean;
  readonly interactiveMode?: string;
  readonly installHint?: string;
}

/** A cluster, a user and a default namespace. */
export interface ContextEntry {
  readonly cluster?: string;
  readonly user?: string;
  readonly namespace?: string;
}

export const emptyConfig: Config = {
  clusters: new Map(),
  users: new Map(),
  contexts: new Map(),
  currentContext: '',
};

/** The context, cluster and user that a command uses, after its flags are applied. */
export interface ChosenContext {
  readonly contextName: string;
  readonly clusterName: string;
  readonly userName: string;
  readonly context: ContextEntry;
  readonly cluster: ClusterEntry;
  readonly user: AuthInfo;
}
