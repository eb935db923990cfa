/** Finds the typos that playing a mystery doesn't show, because they make a goal that can never fail. */
import type { Cluster } from '#engine';
import type { ExplainedGoal } from './check.ts';
import { parseObjects } from './conditions.ts';
import type { MysteryGoal } from './format.ts';
import { type ExecutedCommand, runLine } from './run.ts';

/** What kubectl, ssh and the shell say to a line that they don't understand. */
const NOT_UNDERSTOOD =
  /unknown (command|flag|shorthand flag)|doesn't have a resource type|not a known verb|you must specify|Could not resolve hostname|executable file not found|syntax error|isn't simulated on this page|^\S*sh: .*not found$/im;
const NO_SUCH_OBJECT = '(NotFound)';

const isMistyped = ({ output }: ExecutedCommand): boolean =>
  NOT_UNDERSTOOD.test(output) || output.includes(NO_SUCH_OBJECT);

const describeTypo = (field: string, { line, output }: ExecutedCommand): string =>
  `“${line}” in “${field}” fails even after the fix. Is there a typo in it?\n${output}`;

/**
 * Reports symptom commands that still look mistyped after the fix. Before the fix, a missing object or kind
 * may be the symptom itself.
 */
export async function findTyposInSymptom(
  fixed: Cluster,
  symptom: readonly ExecutedCommand[],
): Promise<string[]> {
  const typos: string[] = [];
  for (const { line } of symptom.filter(isMistyped)) {
    const ran = await runLine(fixed, line);
    if (isMistyped(ran)) typos.push(describeTypo('symptom', ran));
  }
  return typos;
}

/**
 * Reports mistyped commands and field paths in a goal.
 * @param checked the result of checking the goal after the fix
 */
export async function findTyposInGoal(
  fixed: Cluster,
  goal: MysteryGoal,
  checked: ExplainedGoal,
): Promise<string[]> {
  const { after, ran } = checked;
  const typos = after.filter(isMistyped).map((each) => describeTypo('after', each));
  // `kubectl get` may be meant to find nothing, but `kubectl exec` needs its Pod.
  const failsByMistake = /\bexec\b/.test(ran.line) ? isMistyped(ran) : NOT_UNDERSTOOD.test(ran.output);
  if (goal.fails && !goal.prints && failsByMistake)
    typos.push(`“${ran.line}” fails for the wrong reason, so its goal is always met:\n${ran.output}`);

  const paths = [...(goal.unchanged ?? []), ...findNullPaths(goal.has), ...findNullPaths(goal.always)];
  if (paths.length === 0) return typos;
  const [object] = parseObjects((await fixed.kubectl(`get ${goal.object} -o json`)).stdout);
  for (const path of paths) {
    const field = object && (await findUnknownField(fixed, object, path));
    if (field) typos.push(`A ${object.kind} has no field “${field}”, so ${path} guards nothing.`);
  }
  return typos;
}

/** Returns the paths of the fields that are `null`, which in a goal means that they must be absent. */
function findNullPaths(wanted: unknown, path = ''): string[] {
  if (wanted === null) return [path];
  if (typeof wanted !== 'object') return [];
  return Object.entries(wanted).flatMap(([key, value]) =>
    findNullPaths(value, Array.isArray(wanted) ? path : `${path}.${key}`),
  );
}

/** The first field in the path that the kind doesn't have. The keys of a map, such as labels, can be anything. */
async function findUnknownField(
  cluster: Cluster,
  object: { kind: string },
  path: string,
): Promise<string | undefined> {
  const [plain = ''] = /^(\.\w+)*/.exec(path.replace(/\[[^\]]*\]/g, '')) ?? [];
  const fields = plain.split('.').slice(1);
  const explain = (depth: number) =>
    cluster.kubectl(`explain ${[object.kind, ...fields.slice(0, depth)].join('.')}`);
  if (fields[0] === 'items' || fields.reduce((value, field) => Object(value)[field], object))
    return undefined;
  for (let depth = fields.length; depth >= 0; depth--) {
    const { stdout, exitCode } = await explain(depth);
    if (exitCode === 0) return stdout.includes('FIELDS:') ? fields[depth] : undefined;
  }
  return undefined;
}
