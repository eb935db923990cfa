/** Short descriptions of Table columns. Unlisted columns get an empty description. */
type Descriptions = Readonly<Record<string, string>>;

const roleBindings: Descriptions = {
  Role: 'The role that the binding grants.',
  Users: 'The users who get the role.',
  Groups: 'The groups that get the role.',
  ServiceAccounts: 'The service accounts that get the role.',
};

const webhookConfigurations: Descriptions = { Webhooks: 'How many webhooks it has.' };

/** The descriptions, keyed by the resource's plural name and then by the column's name. */
const byResource: Readonly<Record<string, Descriptions>> = {
  configmaps: { Data: 'How many keys it has.' },
  events: {
    'Last Seen': 'The time since it last happened.',
    Type: 'Normal or Warning.',
    Reason: 'What happened, in one word.',
    Object: 'What it happened to.',
    Subobject: 'The part of the object, such as a container.',
    Source: 'The component that reported it.',
    Message: 'What happened, in a sentence.',
    'First Seen': 'The time since it first happened.',
    Count: 'How often it has happened.',
  },
  leases: { Holder: 'Who has the lease.' },
  namespaces: { Status: 'Active or Terminating.' },
  nodes: {
    Status: "Whether it's ready, and whether it's cordoned.",
    Roles: 'The roles in its labels.',
    Version: "Its kubelet's version.",
    'Internal-IP': 'Its address inside the cluster.',
    'External-IP': 'Its address from outside.',
    'OS-Image': 'Its operating system.',
    'Kernel-Version': "Its kernel's version.",
    'Container-Runtime': "Its container runtime's name and version.",
  },
  pods: {
    Ready: 'How many of its containers are ready.',
    Status: "Its phase, or what it's waiting for.",
    Restarts: 'How often its containers have restarted, and when they last did.',
    IP: 'Its address, once it has one.',
    Node: "The node that it's bound to.",
    'Nominated Node': 'The node where the scheduler is making room for it.',
    'Readiness Gates': 'How many of its readiness gates are met.',
  },
  rolebindings: roleBindings,
  clusterrolebindings: roleBindings,
  mutatingwebhookconfigurations: webhookConfigurations,
  validatingwebhookconfigurations: webhookConfigurations,
};

const commonColumns: Descriptions = {
  Name: "The object's name.",
  Age: 'The time since it was created.',
  'Created At': 'When it was created.',
};

export const columnDescription = (plural: string, column: string): string =>
  byResource[plural]?.[column] ?? commonColumns[column] ?? '';
