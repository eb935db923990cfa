/** The subcommands of `kubectl create` that build an object from flags, such as `create deployment`. */

/** What `kubectl create` can build. Services and Secrets have one entry per type, such as `secret tls`. */
const kinds = [
  'clusterrole',
  'clusterrolebinding',
  'configmap',
  'cronjob',
  'deployment',
  'ingress',
  'job',
  'namespace',
  'poddisruptionbudget',
  'priorityclass',
  'quota',
  'role',
  'rolebinding',
  'secret docker-registry',
  'secret generic',
  'secret tls',
  'service clusterip',
  'service externalname',
  'service loadbalancer',
  'service nodeport',
  'serviceaccount',
] as const;

export type Creatable = (typeof kinds)[number];

const aliases: Readonly<Record<string, string>> = {
  cj: 'cronjob',
  cm: 'configmap',
  deploy: 'deployment',
  ing: 'ingress',
  ns: 'namespace',
  pc: 'priorityclass',
  pdb: 'poddisruptionbudget',
  resourcequota: 'quota',
  sa: 'serviceaccount',
  svc: 'service',
};

/** Maps each subcommand of `kubectl create`, or its alias, to the full name: `cm` gives `configmap`. */
export const creatable: ReadonlyMap<string, Creatable> = new Map(
  kinds.flatMap((kind) => {
    const [first = '', ...type] = kind.split(' ');
    const names = [first, ...Object.keys(aliases).filter((alias) => aliases[alias] === first)];
    return names.map((name): [string, Creatable] => [[name, ...type].join(' '), kind]);
  }),
);
