/** Processes that see each other. A container's namespace is inside the node's. Source: pid_namespaces(7). */
export class PidNamespace<Process> {
  /** The processes, by their pid in this namespace. */
  readonly processes: Map<number, Process> = new Map();
  readonly parent: PidNamespace<Process> | undefined;
  readonly #counter: { lastPid: number };

  constructor(parent?: PidNamespace<Process>, counter: { lastPid: number } = { lastPid: 0 }) {
    this.parent = parent;
    this.#counter = counter;
  }

  /**
   * Adds a process, and returns its pids in this namespace and on the node. Pass `hostPid` for a container's
   * first process, whose pid on the node runc has already chosen.
   */
  add(process: Process, hostPid?: number): readonly [pid: number, hostPid: number] {
    const pid = (!this.parent && hostPid) || ++this.#counter.lastPid;
    this.processes.set(pid, process);
    return [pid, this.parent?.add(process, hostPid)[1] ?? pid];
  }

  /** Skips process ids, as if short-lived processes had used them. */
  skip(count: number): void {
    this.#counter.lastPid += count;
  }
}
