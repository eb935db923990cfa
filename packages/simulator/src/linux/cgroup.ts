/** A cgroup of version 2: it counts and limits CPU time and memory. Source: the kernel's admin-guide/cgroup-v2. */
import type { Simulation } from '../sim/simulation.ts';
import { type Micros, micros } from '../sim/time.ts';
import { Errno } from './errno.ts';
import { type FileNode, liveFile } from './files.ts';

const PAGE_BYTES = 4_096;
/** The period of the CPU quota. Work that fits into one period's quota isn't throttled. */
const PERIOD_MICROS = 100_000;
const units: Readonly<Record<string, number>> = { K: 1_024, M: 1_048_576, G: 1_073_741_824 };

/** The writable control files, each with its default value and a pattern for valid values. */
const writableFiles: Readonly<Record<string, readonly [string, RegExp]>> = {
  'cpu.max': ['max 100000', /^(max|[1-9]\d{3,})( [1-9]\d{3,})?$/],
  'cpu.weight': ['100', /^([1-9]\d{0,3}|10000)$/],
  'memory.max': ['max', /^(max|\d+[KMG]?)$/],
  'memory.swap.max': ['max', /^(max|\d+[KMG]?)$/],
  'memory.oom.group': ['0', /^[01]$/],
};

/** A process, as its cgroup sees it. */
export interface CgroupMember {
  readonly hostPid: number;
  readonly memory: number;
  killForMemory(): void;
}

export class Cgroup {
  readonly path: string;
  readonly members: Set<CgroupMember> = new Set();
  /** The memory in use, in bytes, including that of descendant cgroups. */
  memory = 0;
  /** The number of processes that the OOM killer has killed in this cgroup and its descendants. */
  oomKills = 0;
  readonly #sim: Simulation;
  /** This cgroup and its ancestors, from nearest to farthest. */
  readonly #lineage: readonly Cgroup[];
  readonly #settings = new Map<string, string>();
  #ooms = 0;
  #groupKills = 0;
  #peak = 0;
  #cpuTime = 0;
  /** The backlog of CPU time, in microseconds, that programs want but `cpu.max` hasn't allowed yet. */
  #owed = 0;
  #busyCores = 0;
  #busySince: Micros;

  constructor(sim: Simulation, path: string, parent?: Cgroup) {
    this.#sim = sim;
    this.path = path;
    this.#lineage = parent ? [this, ...parent.#lineage] : [this];
    this.#busySince = sim.now;
  }

  read(name: string): string {
    return this.#settings.get(name) ?? writableFiles[name]?.[0] ?? '';
  }

  /** Writes a control file, such as `memory.max`. Throws EINVAL if the value is invalid. */
  write(name: string, value: string): void {
    if (!writableFiles[name]?.[1].test(value)) throw new Errno('EINVAL');
    this.keepBusy(0);
    this.#settings.set(name, this.#normalize(name, value));
    this.charge(0);
  }

  /** How many cores `cpu.max` allows. */
  get coresMax(): number {
    const [quota = 0, period = 1] = this.read('cpu.max').split(' ').map(Number);
    return quota ? quota / period : Number.POSITIVE_INFINITY;
  }

  /** How much CPU time the processes have used. It never grows faster than `cpu.max` allows. */
  get cpuTime(): Micros {
    const wanted = this.#owed + this.#busyCores * (this.#sim.now - this.#busySince);
    return micros(this.#cpuTime + Math.min(wanted, this.#allowed));
  }

  /** Accounts for a burst of CPU time, such as for a request. Returns how long the program is throttled. */
  useCpu(span: Micros): Micros {
    this.keepBusy(0);
    for (const cgroup of this.#lineage) cgroup.#owed += span;
    return micros(Math.max(0, this.#owed / this.coresMax - PERIOD_MICROS));
  }

  /**
   * Adds to the number of cores that are continuously busy. A negative number releases cores, and 0 only
   * brings the CPU accounting up to date.
   */
  keepBusy(cores: number): void {
    for (const cgroup of this.#lineage) {
      cgroup.#cpuTime = cgroup.cpuTime;
      cgroup.#owed = Math.max(0, cgroup.#owed - cgroup.#allowed);
      cgroup.#busySince = this.#sim.now;
      cgroup.#busyCores += cores;
    }
  }

  /** The CPU time that `cpu.max` has allowed since `#busySince`. */
  get #allowed(): number {
    const { coresMax } = this;
    return Number.isFinite(coresMax) ? coresMax * (this.#sim.now - this.#busySince) : coresMax;
  }

  /**
   * Accounts for allocated memory, or freed memory if `bytes` is negative. If a limit is exceeded, kills the
   * largest process, or all processes with `memory.oom.group`.
   */
  charge(bytes: number): void {
    for (const cgroup of this.#lineage) {
      cgroup.memory += bytes;
      cgroup.#peak = Math.max(cgroup.#peak, Math.min(cgroup.memory, cgroup.#memoryMax));
    }
    if (bytes < 0 || this.#lineage.every((cgroup) => cgroup.memory <= cgroup.#memoryMax)) return;
    const largestFirst = [...this.members].sort((a, b) => b.memory - a.memory);
    const asGroup = this.read('memory.oom.group') === '1';
    const victims = asGroup ? largestFirst : largestFirst.slice(0, 1);
    for (const cgroup of this.#lineage) cgroup.#recordOomKills(victims.length, asGroup);
    for (const victim of victims) victim.killForMemory();
  }

  /** Returns the files in this cgroup's folder under /sys/fs/cgroup. */
  files(): (readonly [string, FileNode])[] {
    const counters: Readonly<Record<string, () => string | number>> = {
      'cgroup.controllers': () => 'cpu memory',
      'cpu.stat': () => `usage_usec ${Math.round(this.cpuTime)}`,
      'memory.current': () => this.memory,
      'memory.peak': () => this.#peak,
      'memory.events': () =>
        `low 0\nhigh 0\nmax ${this.#ooms}\noom ${this.#ooms}\noom_kill ${this.oomKills}\noom_group_kill ${this.#groupKills}`,
    };
    const setting = (name: string): FileNode =>
      liveFile(
        () => `${this.read(name)}\n`,
        (text) => this.write(name, text.trim()),
      );
    return [
      ...Object.entries(counters).map(([name, read]) => [name, liveFile(() => `${read()}\n`)] as const),
      ...Object.keys(writableFiles).map((name) => [name, setting(name)] as const),
    ];
  }

  get #memoryMax(): number {
    return Number(this.read('memory.max').replace('max', 'Infinity'));
  }

  #recordOomKills(kills: number, asGroup: boolean): void {
    if (kills === 0) return;
    this.#ooms++;
    this.oomKills += kills;
    if (asGroup) this.#groupKills++;
  }

  #normalize(name: string, value: string): string {
    if (name === 'cpu.max') return value.includes(' ') ? value : this.read(name).replace(/^\w+/, value);
    if (!name.endsWith('.max') || value === 'max') return value;
    const bytes = Number.parseInt(value, 10) * (units[value.slice(-1)] ?? 1);
    return String(bytes - (bytes % PAGE_BYTES));
  }
}
