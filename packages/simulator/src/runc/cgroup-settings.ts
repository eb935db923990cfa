/** The values that runc writes into the files of a container's cgroup. Source: opencontainers/cgroups, fs2. */
import type { OciSpec } from './oci-spec.ts';

/** Returns pairs of a file name and a value, in the order in which runc writes them. */
export function cgroupSettings(resources: OciSpec['linux']['resources']): [string, string][] {
  const { cpu, memory = {}, unified = {} } = resources;
  const settings: [string, string][] = [];
  if (memory.limit) settings.push(['memory.max', String(memory.limit)]);
  settings.push(['cpu.weight', String(cpuWeight(cpu.shares))]);
  if (cpu.period) settings.push(['cpu.max', `${(cpu.quota ?? 0) > 0 ? cpu.quota : 'max'} ${cpu.period}`]);
  return [...settings, ...Object.entries(unified)];
}

/**
 * Converts CPU shares to a cgroup v2 weight. The minimum of 2 shares becomes 1, the default of 1024 becomes
 * 100, and the maximum of 262144 becomes 10000.
 */
export function cpuWeight(shares: number): number {
  const bits = log2(Math.min(Math.max(shares, 2), 262_144));
  // runc's formula is ceil(10 ** exponent). `**` depends on the browser, so binary-search for the weight by
  // its logarithm instead.
  const log2Weight = (((bits - 1) * (bits + 126)) / 612) * log2(10);
  let [low, high] = [1, 10_000];
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (log2(middle) + ROUNDING >= log2Weight) high = middle;
    else low = middle + 1;
  }
  return low;
}

const ROUNDING = 1e-11;

/** Calculates the logarithm bit by bit, because the last digits of Math.log2 depend on the browser. */
function log2(value: number): number {
  let [rest, result] = [value, 0];
  for (let bit = 1; bit > 1e-14; bit /= 2, rest *= rest) for (; rest >= 2; rest /= 2) result += bit;
  return result;
}
