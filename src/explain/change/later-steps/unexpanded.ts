/**
 * Explains each `$(NAME)` that the kubelet has left as text in a container's environment, command or
 * arguments. Kubernetes reports no error for those.
 */
import type { ContainerLife, PodLife } from '../../questions/pod-life.ts';
import type { Run } from '../../questions/run.ts';
import { truncateLine } from '../output-changes.ts';
import { except } from './difference.ts';

const NOTES_MAX = 3;
const USUAL_NAME = /^[A-Z_][A-Z\d_]*$/;

/** Returns a sentence for each of the first few unexpanded references that the original run doesn't have. */
export function describeUnexpandedVariables(edited: PodLife<Run>, original: PodLife<Run>): string[] {
  const listNotes = ({ containers }: PodLife<Run>): string[] =>
    containers.flatMap((container) => [...checkEnvironment(container), ...checkCommandLine(container)]);
  const notes = [...new Set(except(listNotes(edited), listNotes(original)))];
  const more = notes.length - NOTES_MAX;
  return more > 1 ? [...notes.slice(0, NOTES_MAX), `${more} more references aren’t expanded.`] : notes;
}

/** Lists the names in a text's references. `$$` is an escaped `$`, so `$$(NAME)` isn't a reference. */
const listReferences = (text: string): string[] =>
  [...text.matchAll(/\$\$|\$\(([^)]*)\)/g)].flatMap(([, name]) => name ?? []);

const isGiven = (name: string, { config }: ContainerLife): boolean =>
  config?.envs?.some(({ key }) => key === name) ?? false;

const describe = (name: string, place: string, reason: string): string =>
  `$(${truncateLine(name)}) in ${place} isn’t expanded, because ${reason}.`;

function checkEnvironment(container: ContainerLife): string[] {
  const { env = [] } = container.spec;
  return (container.config?.envs ?? []).flatMap(({ key, value = '' }) => {
    const at = env.findLastIndex(({ name }) => name === key);
    const written = env[at]?.value;
    if (!written)
      // The value may be a whole script or a password, so only report what looks like a variable.
      return listReferences(value)
        .filter((name) => USUAL_NAME.test(name) || isGiven(name, container))
        .map((name) => describe(name, key, 'a value from valueFrom or envFrom is copied as it is'));
    // A known variable's name can still end up in the value, as from `$$(A) $(A)`.
    const wasKnown = (name: string): boolean =>
      isGiven(name, container) && env.findIndex((each) => each.name === name) < at;
    return listReferences(written)
      .filter((name) => value.includes(`$(${name})`) && !wasKnown(name))
      .map((name) => {
        const isLater = env.slice(at + 1).some((each) => each.name === name);
        return describe(
          name,
          key,
          isLater ? `${name} is defined after ${key}` : explainMissing(name, container, key),
        );
      });
  });
}

function checkCommandLine(container: ContainerLife): string[] {
  const { spec, config, created } = container;
  const runsScript = /(?:^|[ /])(?:ba|da|a|z)?sh (?:\S+ )*?-\w*c/.test(created?.data.args?.join(' ') ?? '');
  // In a shell's script, `$(date)` is meant for the shell, but `$(POD_IP)` is hardly a command.
  const isForShell = (name: string): boolean => runsScript && !USUAL_NAME.test(name);
  return (config ? (['command', 'args'] as const) : []).flatMap((field) =>
    (spec[field] ?? [])
      .flatMap(listReferences)
      .filter((name) => !isGiven(name, container) && !isForShell(name))
      .map((name) => describe(name, field, explainMissing(name, container))),
  );
}

/** @param user the variable whose value has the reference */
function explainMissing(name: string, { spec, config, oci }: ContainerLife, user?: string): string {
  if (name.includes('$(')) return 'references can’t be nested';
  if (name === user)
    return `${name} has no earlier value in the Pod, and the kubelet doesn’t see the image’s variables`;
  if (spec.env?.some((each) => each.name === name)) return `the optional source of ${name} is missing`;
  if (oci?.process.env.some((line) => line.startsWith(`${name}=`)))
    return `${name} comes from the image or the runtime, whose variables the kubelet doesn’t see`;
  const similar = config?.envs?.find(({ key }) => key.toLowerCase() === name.trim().toLowerCase());
  return similar
    ? `the variable’s exact name is ${similar.key}`
    : `the container ${spec.name} has no variable with that name`;
}
