/** Describes how a container differs from the default, whose Pod sets nothing but an image. */
import { formatCount } from '../../../../../explain/wording/format-count.ts';
import type { Facts } from './facts.ts';

export const ALL_CAPABILITIES = 41;
const USUAL_CAPABILITIES = 14;

export const formatMemoryLimit = ({ memoryLimitBytes }: Facts): string | undefined =>
  memoryLimitBytes ? `${Math.round(memoryLimitBytes / 2 ** 20)} MiB` : undefined;

/** Formats the container's CPU and memory limits, such as `['0.5 CPUs', '64 MiB']`. */
export const formatLimits = (facts: Facts): string[] =>
  [facts.cpuLimit ? formatCount(facts.cpuLimit, 'CPU') : undefined, formatMemoryLimit(facts)].filter(
    (limit) => limit !== undefined,
  );

export const keepsAllPrivileges = ({ uid, capabilities }: Facts): boolean =>
  uid === 0 && capabilities >= ALL_CAPABILITIES;

function describePrivileges(facts: Facts): string | false {
  const { uid, capabilities } = facts;
  if (uid !== 0) return `It runs as user ${uid}.`;
  if (keepsAllPrivileges(facts)) return 'It keeps all of root’s privileges.';
  return (
    capabilities !== USUAL_CAPABILITIES &&
    `It keeps ${capabilities} of root’s ${ALL_CAPABILITIES} privileges.`
  );
}

/**
 * Returns a sentence for each difference from a default container, starting with privileges and namespaces.
 */
export function describeDifferences(facts: Facts): string[] {
  const limits = formatLimits(facts);
  return [
    describePrivileges(facts),
    facts.processes !== 'its own' && `It sees ${facts.processes} processes.`,
    facts.hasHostNetwork && 'It uses the node’s network.',
    limits.length > 0 && `Its cgroup allows ${limits.join(' and ')}.`,
    facts.isReadOnly && 'The image’s files are read-only.',
    facts.hasSeccomp && 'A seccomp filter checks its system calls.',
  ].filter((sentence) => sentence !== false);
}
