/** Written by scripts/generate-go-types.ts from k8s.io/client-go v0.36.4/tools/clientcmd/api/v1/types.go; do not edit. Read by go-types.ts. */
export const clientcmdV1 = `package clientcmd
Config kind apiVersion preferences:Preferences!0 clusters:[]NamedCluster! users:[]NamedAuthInfo! contexts:[]NamedContext! current-context! extensions:[]NamedExtension
Preferences colors:bool extensions:[]NamedExtension
Cluster server! tls-server-name insecure-skip-tls-verify:bool certificate-authority certificate-authority-data:[]byte proxy-url disable-compression:bool extensions:[]NamedExtension
AuthInfo client-certificate client-certificate-data:[]byte client-key client-key-data:[]byte token tokenFile as as-uid as-groups:[]string as-user-extra:map[string][]string username password auth-provider:*AuthProviderConfig exec:*ExecConfig extensions:[]NamedExtension
Context cluster! user! namespace extensions:[]NamedExtension
NamedCluster name! cluster:Cluster!
NamedContext name! context:Context!
NamedAuthInfo name! user:AuthInfo!
NamedExtension name! extension:runtime.RawExtension!
AuthProviderConfig name! config:map[string]string!
ExecConfig command! args:[]string! env:[]ExecEnvVar! apiVersion installHint provideClusterInfo:bool! interactiveMode:ExecInteractiveMode
ExecEnvVar name! value!
ExecInteractiveMode=string
`;
