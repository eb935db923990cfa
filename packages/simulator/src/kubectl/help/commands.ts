/** kubectl's commands, for its help and for completion. Each command declares its own flags. */

export interface CommandHelp {
  readonly note: string;
  /** The arguments in the usage line, such as `TYPE NAME`. */
  readonly usage?: string;
}

/** The help for every command, grouped by its heading in `kubectl --help`. */
export const commandGroups: Readonly<Record<string, Readonly<Record<string, CommandHelp>>>> = {
  'Run an application': {
    create: { note: 'Create objects from files, or one object from flags', usage: '-f FILE' },
    'create clusterrole': {
      note: 'Create a set of permissions for the whole cluster',
      usage: 'NAME --verb=VERB --resource=TYPE',
    },
    'create clusterrolebinding': {
      note: 'Grant a ClusterRole in every namespace',
      usage: 'NAME --clusterrole=ROLE --user=USER',
    },
    'create configmap': {
      note: 'Store settings from files or from the command line',
      usage: 'NAME --from-literal=KEY=VALUE',
    },
    'create cronjob': {
      note: 'Create a Job that repeats on a schedule',
      usage: "NAME --image=IMAGE --schedule='*/5 * * * *'",
    },
    'create deployment': { note: 'Keep a number of Pods with an image running', usage: 'NAME --image=IMAGE' },
    'create ingress': {
      note: 'Route HTTP requests to Services',
      usage: 'NAME --rule=HOST/PATH=SERVICE:PORT',
    },
    'create job': { note: 'Run a Pod until it succeeds', usage: 'NAME --image=IMAGE [-- COMMAND]' },
    'create namespace': { note: 'Add a namespace', usage: 'NAME' },
    'create poddisruptionbudget': {
      note: 'Limit how many Pods can be evicted at once',
      usage: 'NAME --selector=KEY=VALUE --min-available=N',
    },
    'create priorityclass': { note: 'Give a priority a name that Pods can use', usage: 'NAME --value=N' },
    'create quota': { note: 'Limit what a namespace can use', usage: 'NAME --hard=RESOURCE=AMOUNT' },
    'create role': {
      note: 'Create a set of permissions for one namespace',
      usage: 'NAME --verb=VERB --resource=TYPE',
    },
    'create rolebinding': {
      note: 'Grant a Role or a ClusterRole in one namespace',
      usage: 'NAME --role=ROLE --user=USER',
    },
    'create secret': { note: 'Store passwords, keys or certificates' },
    'create secret docker-registry': {
      note: 'Store the login for an image registry',
      usage: 'NAME --docker-username=USER --docker-password=PASSWORD',
    },
    'create secret generic': {
      note: 'Store any secret values or files',
      usage: 'NAME --from-literal=KEY=VALUE',
    },
    'create secret tls': { note: 'Store a certificate and its key', usage: 'NAME --cert=FILE --key=FILE' },
    'create service': { note: 'Give a group of Pods one address' },
    'create service clusterip': {
      note: 'An address inside the cluster',
      usage: 'NAME --tcp=PORT:TARGET_PORT',
    },
    'create service externalname': {
      note: 'A DNS name that points to another name',
      usage: 'NAME --external-name=HOST',
    },
    'create service loadbalancer': {
      note: "An address from a cloud's load balancer",
      usage: 'NAME --tcp=PORT:TARGET_PORT',
    },
    'create service nodeport': { note: 'A port on every node', usage: 'NAME --tcp=PORT:TARGET_PORT' },
    'create serviceaccount': { note: 'Add an identity for Pods', usage: 'NAME' },
    'create token': { note: 'Print a new token for a service account', usage: 'SERVICE_ACCOUNT' },
    expose: { note: "Put a Service in front of a workload's Pods", usage: 'TYPE NAME --port=PORT' },
    run: { note: 'Start one Pod from an image', usage: 'NAME --image=IMAGE [-- ARGUMENTS]' },
    set: { note: 'Change one common setting of an object' },
    'set env': { note: "Change or list a workload's environment variables", usage: 'TYPE/NAME KEY=VALUE...' },
    'set image': { note: 'Switch a container to another image', usage: 'TYPE/NAME CONTAINER=IMAGE...' },
    'set resources': {
      note: "Change a container's requests and limits",
      usage: 'TYPE/NAME --requests=cpu=AMOUNT',
    },
    'set selector': { note: 'Change which Pods a Service selects', usage: 'service NAME KEY=VALUE' },
    'set serviceaccount': {
      note: "Change which service account a workload's Pods use",
      usage: 'TYPE NAME SERVICE_ACCOUNT',
    },
    'set subject': {
      note: 'Add users, groups or service accounts to a binding',
      usage: 'TYPE NAME --user=USER',
    },
  },
  'Work with objects': {
    explain: { note: "Show what a type's fields mean", usage: 'TYPE[.FIELD...]' },
    get: { note: 'List objects, or print them as YAML or JSON', usage: 'TYPE [NAME...]' },
    edit: { note: 'Open an object in your editor, and save the changes', usage: 'TYPE NAME' },
    delete: { note: 'Remove objects from the cluster', usage: '(TYPE NAME... | -f FILE)' },
  },
  'Update and scale': {
    rollout: { note: "Follow or control a workload's update" },
    'rollout history': { note: "List a workload's revisions", usage: 'TYPE/NAME' },
    'rollout pause': { note: "Hold back a Deployment's changes", usage: 'TYPE/NAME' },
    'rollout restart': { note: "Replace a workload's Pods, a few at a time", usage: 'TYPE/NAME' },
    'rollout resume': { note: 'Let a paused Deployment continue', usage: 'TYPE/NAME' },
    'rollout status': { note: 'Wait until an update has finished', usage: 'TYPE/NAME' },
    'rollout undo': { note: 'Go back to an earlier revision', usage: 'TYPE/NAME' },
    scale: { note: 'Change the number of replicas', usage: 'TYPE/NAME --replicas=N' },
    autoscale: { note: 'Let the number of replicas follow the load', usage: 'TYPE/NAME --max=N' },
  },
  'Manage the cluster': {
    certificate: { note: 'Decide on certificate signing requests' },
    'certificate approve': { note: 'Allow a certificate to be issued', usage: 'NAME' },
    'certificate deny': { note: 'Refuse to issue a certificate', usage: 'NAME' },
    'cluster-info': { note: 'Print the addresses of the API server and DNS' },
    'cluster-info dump': { note: 'Collect objects and logs for troubleshooting' },
    top: { note: 'Show how much CPU and memory is in use' },
    'top node': { note: 'Show what each node uses', usage: '[NAME]' },
    'top pod': { note: 'Show what each Pod uses', usage: '[NAME]' },
    cordon: { note: 'Keep new Pods off a node', usage: 'NODE' },
    uncordon: { note: 'Let a node take new Pods again', usage: 'NODE' },
    drain: { note: 'Cordon a node and evict its Pods', usage: 'NODE' },
    taint: {
      note: 'Add a taint to a node, or remove one with a trailing -',
      usage: 'node NAME KEY=VALUE:EFFECT',
    },
  },
  'Find a problem': {
    describe: { note: "Show an object's details and its events", usage: 'TYPE [NAME]' },
    logs: { note: 'Show what a container has printed', usage: '(POD | TYPE/NAME)' },
    attach: { note: "Connect to a container's main process", usage: 'POD' },
    exec: { note: 'Run another program inside a container', usage: 'POD -- COMMAND [ARGUMENTS]' },
    'port-forward': {
      note: "Reach a Pod's port from your machine",
      usage: '(POD | TYPE/NAME) [LOCAL_PORT:]PORT',
    },
    proxy: { note: 'Serve the API on a local port, with your credentials' },
    cp: { note: 'Copy files into or out of a container', usage: '(FILE POD:PATH | POD:PATH FILE)' },
    auth: { note: 'Check identities and permissions' },
    'auth can-i': { note: "Ask whether you're allowed to do something", usage: 'VERB TYPE[/NAME]' },
    'auth reconcile': { note: 'Bring roles and bindings in line with a file', usage: '-f FILE' },
    'auth whoami': { note: 'Show who the API server thinks you are' },
    debug: {
      note: 'Add a container with tools to a Pod, or start one on a node',
      usage: '(POD | node/NAME) --image=IMAGE',
    },
    events: { note: 'Show what has happened recently', usage: '[--for TYPE/NAME]' },
  },
  'Work with files and scripts': {
    diff: { note: 'Show what apply would change', usage: '-f FILE' },
    apply: { note: 'Create or update objects so that they match a file', usage: '(-f FILE | -k FOLDER)' },
    'apply edit-last-applied': { note: 'Edit the manifest that apply remembers', usage: 'TYPE/NAME' },
    'apply set-last-applied': { note: 'Replace the manifest that apply remembers', usage: '-f FILE' },
    'apply view-last-applied': { note: 'Print the manifest that apply remembers', usage: 'TYPE/NAME' },
    patch: { note: "Change some of an object's fields", usage: 'TYPE NAME -p PATCH' },
    replace: { note: 'Overwrite a whole object with a file', usage: '-f FILE' },
    wait: { note: 'Block until objects reach a state', usage: 'TYPE/NAME --for=condition=Ready' },
    kustomize: { note: 'Print the objects that a kustomization describes', usage: 'FOLDER' },
  },
  'Labels and your shell': {
    label: { note: 'Set a label, or remove one with KEY-', usage: 'TYPE NAME KEY=VALUE...' },
    annotate: { note: 'Set an annotation, or remove one with KEY-', usage: 'TYPE NAME KEY=VALUE...' },
    completion: { note: 'Print a script that lets your shell complete commands', usage: 'SHELL' },
  },
  "The API and kubectl's settings": {
    'api-resources': { note: 'List the types that the server has' },
    'api-versions': { note: 'List the API groups and their versions' },
    config: { note: 'Read and change your kubeconfig' },
    'config current-context': { note: 'Print the name of the context in use' },
    'config delete-cluster': { note: "Remove a cluster's entry", usage: 'NAME' },
    'config delete-context': { note: 'Remove a context', usage: 'NAME' },
    'config delete-user': { note: "Remove a user's entry", usage: 'NAME' },
    'config get-clusters': { note: 'List the clusters' },
    'config get-contexts': { note: 'List the contexts', usage: '[NAME]' },
    'config get-users': { note: 'List the users' },
    'config rename-context': { note: 'Give a context another name', usage: 'OLD NEW' },
    'config set': { note: 'Change one field, named by its path', usage: 'PATH VALUE' },
    'config set-cluster': { note: "Add or change a cluster's entry", usage: 'NAME --server=URL' },
    'config set-context': {
      note: 'Add or change a context',
      usage: '(NAME | --current) --namespace=NAMESPACE',
    },
    'config set-credentials': { note: "Add or change a user's entry", usage: 'NAME' },
    'config unset': { note: 'Clear one field, named by its path', usage: 'PATH' },
    'config use-context': { note: 'Switch to another context', usage: 'NAME' },
    'config view': { note: 'Print your kubeconfig' },
    kuberc: { note: 'Read and change your aliases and default flags' },
    'kuberc set': {
      note: 'Add an alias, a default or a policy',
      usage: '--section=SECTION --command=COMMAND',
    },
    'kuberc view': { note: 'Print your kuberc file' },
    plugin: { note: 'Work with programs that extend kubectl' },
    'plugin list': { note: 'List the plugins in your PATH' },
    version: { note: 'Show the versions of kubectl and the server' },
  },
};
