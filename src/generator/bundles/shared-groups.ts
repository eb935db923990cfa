/** Groups the engine's modules by the programs that need them. Each group becomes one file. */

export interface EngineModule {
  readonly id: string;
  /** The module's size before minification. */
  readonly bytes: number;
  readonly imports: readonly string[];
  /** The programs that load this module, and therefore also its imports. */
  readonly programs: readonly string[];
}

interface Group {
  readonly programs: readonly string[];
  readonly modules: EngineModule[];
}

/**
 * The size below which a group is merged, if possible, into one that more programs load. Each extra file
 * costs a request, a blob and an import.
 */
const SMALL_BYTES = 30_000;
/**
 * Limits merging: the unneeded code that a program loads may be at most this fraction of the code that it
 * needs.
 */
const UNNEEDED_SHARE = 0.3;

/** Groups the modules, and returns the IDs in each group. A group only imports from earlier groups. */
export function groupModules(modules: readonly EngineModule[]): string[][] {
  const groups: Group[] = [];
  const hasRoom = (program: string, group: Group): boolean => {
    const loaded = groups.filter(({ programs }) => programs.includes(program));
    const isNeeded = ({ programs }: EngineModule): boolean => programs.includes(program);
    const unneeded = [...loaded, group].flatMap((each) => each.modules).filter((module) => !isNeeded(module));
    return bytesOf(unneeded) <= UNNEEDED_SHARE * bytesOf(modules.filter(isNeeded));
  };
  for (const group of exactGroups(modules)) {
    const imports = new Set(group.modules.flatMap((module) => module.imports));
    const imported = groups.filter((other) => other.modules.some(({ id }) => imports.has(id)));
    // Find a group to merge into, without making that group's programs load an extra file.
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

/** Groups modules that exactly the same programs need. The groups with the most programs come first. */
function exactGroups(modules: readonly EngineModule[]): Group[] {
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

const bytesOf = (modules: readonly EngineModule[]): number =>
  modules.reduce((sum, { bytes }) => sum + bytes, 0);
