/**
 * Offers to add a function such as `filter` to the plugin object if the reader defined it outside, where the
 * scheduler never calls it.
 */
import { computed } from '@preact/signals';
import { joinStatements, type Statement, splitStatements } from '../../../explain/code/statements.ts';
import { fileIn, withFile } from '../../../runtime/card-text.ts';
import { ruleFileOf } from '../../../runtime/parse-card.ts';
import type { Cell } from '../cell/cell.ts';

const EXTENSION_POINT =
  /^(?:(?:pre|post)(?:Filter|Bind)|preEnqueue|preScore|normalizeScore|filter|score|(?:un)?reserve|permit|bind)$/;
/** Matches the start of the plugin object, which is known by its type or by the book's name for it. */
const PLUGIN =
  /(?:plugin: AnyPlugin = \{\s*name: [^,]+|\{\s*name: ['"]Yours['"]),(?!\s*(?:weight|defaultArgs|create))/;

const isPlugin = ({ text }: Statement): boolean => PLUGIN.test(text);

/**
 * Finds the first function that's named after an extension point, but is neither in the plugin object nor
 * called by other code.
 */
export function findUnlistedFunction(text: string): string | undefined {
  const statements = splitStatements(fileIn(text, ruleFileOf(text)) ?? '');
  if (!statements.some(isPlugin)) return undefined;
  // `scores.map(({ score }) => …)` doesn't call the function `score`.
  const refersTo = (name: string, each: Statement): boolean =>
    each.uses.has(name) && (isPlugin(each) || new RegExp(`\\b${name}\\(|[=:] ${name}\\b`).test(each.text));
  return statements
    .flatMap(({ names, text }) => (/\bfunction\b|=>/.test(text) ? names : []))
    .filter((name) => EXTENSION_POINT.test(name))
    .find((name) => !statements.some((each) => !each.names.includes(name) && refersTo(name, each)));
}

export function addFunctionToPlugin(text: string, name: string): string {
  const statements = splitStatements(fileIn(text, ruleFileOf(text)) ?? '');
  const at = statements.findIndex(isPlugin);
  const declaration = statements.find(({ names }) => names.includes(name));
  const listed = statements.flatMap((each, index) => {
    // Move a `const` function above the plugin object, because constants aren't hoisted.
    const moves =
      declaration && statements.indexOf(declaration) > at && declaration.text.includes(`const ${name}`);
    if (index !== at) return moves && each === declaration ? [] : each;
    return [...(moves ? [declaration] : []), { ...each, text: each.text.replace(PLUGIN, `$& ${name},`) }];
  });
  return withFile(text, ruleFileOf(text), joinStatements(listed));
}

export function offerToListFunctions(cell: Cell): void {
  // Check the code that last ran, so that the notice only appears once typing has paused.
  computed(() => findUnlistedFunction(cell.state.result.value?.code ?? '')).subscribe((name) =>
    cell.notices.show(
      'unlisted',
      name === undefined
        ? undefined
        : {
            tone: 'warning',
            message: `The scheduler never calls ${name}, because it isn’t in your plugin object.`,
            actions: [
              {
                label: 'Add it',
                press: () => cell.write(addFunctionToPlugin(cell.text.peek(), name)),
              },
            ],
          },
    ),
  );
}
