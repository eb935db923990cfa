/** Groups the engine's modules by the programs that need them. Each group becomes one file. */

export interface Module {
  readonly id: string;
  /** Before minifying. */
  readonly bytes: number;
  readonly imports: readonly string[];
  /** The programs that need it. They also need its imports. */
  readonly programs: readonly string[];
}

interface Group {
  readonly programs: readonly string[];
  readonly modules: Module[];
}

/** Each file takes a request, a blob and an import. So a group that's smaller than this joins a wider one if it can. */
const SMALL_BYTES = 30_000;
/** The wider group's other programs then load code that they don't need: at most this share of what they do need. */
const UNNEEDED_SHARE = 0.3;

/** The ids in each group. A group only imports from those before it. */
export function sharedGroups(modules: readonly Module[]): string[][] {
  const groups: Group[] = [];
  const hasRoom = (program: string, group: Group): boolean => {
    const loaded = groups.filter(({ programs }) => programs.includes(program));
    const isNeeded = ({ programs }: Module): boolean => programs.includes(program);
    const unneeded = [...loaded, group].flatMap((each) => each.modules).filter((module) => !isNeeded(module));
    return bytesOf(unneeded) <= UNNEEDED_SHARE * bytesOf(modules.filter(isNeeded));
  };
  for (const group of exactGroups(modules)) {
    const imports = new Set(group.modules.flatMap((module) => module.imports));
    const imported = groups.filter((other) => other.modules.some(({ id }) => imports.has(id)));
    // Joining a wider group mustn't make that group's programs load any further file.
    const wider = groups.findLast(
      (other) =>
        covers(other, group) &&
        imported.every((each) => covers(each, other)) &&
        other.programs.every((program) => hasRoom(program, group)),
    );
    if (wider && bytesOf(group.modules) < SMALL_BYTES) wider.modules.push(...group.modules);
    else groups.push(group);
  }
  return groups.map((group) => group.modules.map(({ id }) => id));
}

/** Modules that exactly the same programs need, with the most needed first. */
function exactGroups(modules: readonly Module[]): Group[] {
  const groups = new Map<string, Group>();
  for (const module of modules.filter(({ programs }) => programs.length > 0)) {
    const group = groups.get(module.programs.join()) ?? { programs: module.programs, modules: [] };
    group.modules.push(module);
    groups.set(module.programs.join(), group);
  }
  return [...groups.values()].sort((a, b) => b.programs.length - a.programs.length);
}

const covers = (wider: Group, group: Group): boolean =>
  group.programs.every((key) => wider.programs.includes(key));

const bytesOf = (modules: readonly Module[]): number => modules.reduce((sum, { bytes }) => sum + bytes, 0);
