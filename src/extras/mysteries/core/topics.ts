/** The difficulties and topics by which mysteries are grouped. */

export const difficulties = ['easy', 'medium', 'hard'] as const;

/** The domains of the CKA exam. */
export const topics = ['architecture', 'workloads', 'networking', 'storage', 'troubleshooting'] as const;

export type Topic = (typeof topics)[number];

export const topicTitles: Readonly<Record<Topic, string>> = {
  architecture: 'Cluster architecture',
  workloads: 'Workloads and scheduling',
  networking: 'Services and networking',
  storage: 'Storage',
  troubleshooting: 'Troubleshooting',
};
