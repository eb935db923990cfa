/** Written by scripts/generate-open-api.ts from the documents of Kubernetes 1.36.4; do not edit. See operations.ts. */
export const parameters = `=list
allowWatchBookmarks boolean
continue string
fieldSelector string
labelSelector string
limit integer
resourceVersion string
resourceVersionMatch string
sendInitialEvents boolean
shardSelector string
timeoutSeconds integer
watch boolean
=post
dryRun string
fieldManager string
fieldValidation string
=patch
dryRun string
fieldManager string
fieldValidation string
force boolean
=delete
dryRun string
gracePeriodSeconds integer
ignoreStoreReadErrorWithClusterBreakingPotential boolean
orphanDependents boolean
propagationPolicy string
=pods/attach
container string
stderr boolean
stdin boolean
stdout boolean
tty boolean
=pods/exec
command string
container string
stderr boolean
stdin boolean
stdout boolean
tty boolean
=pods/log
container string
follow boolean
insecureSkipTLSVerifyBackend boolean
limitBytes integer
previous boolean
sinceSeconds integer
stream string
tailLines integer
timestamps boolean
=pods/portforward
ports integer
=pods/proxy
path string
=nodes/proxy
path string
=services/proxy
path string`;
