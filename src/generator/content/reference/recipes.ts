/**
 * Lists the API reference's examples. Each is a plugin or webhook in content/recipes, with a test program.
 */
import { prerender } from '../../programs/prerender.ts';
import { readText } from '../read-text.ts';

export interface Recipe {
  /** The recipe's URL fragment, which is also the name of its program and its folder. */
  readonly id: string;
  readonly file: 'plugin.ts' | 'webhook.ts';
  readonly title: string;
  readonly about: string;
  /** The caption above the output, which describes the test setup. */
  readonly caption: string;
}

export const recipes: readonly Recipe[] = [
  {
    id: 'pack-nodes',
    file: 'plugin.ts',
    title: 'Fill one node at a time',
    about: 'The fuller a node would be with this Pod, the more points it gets.',
    caption: 'Three Pods of one CPU each, on three identical nodes',
  },
  {
    id: 'spread-zones',
    file: 'plugin.ts',
    title: 'Allow one replica per zone',
    about: 'To decide about one node, this filter looks at all the nodes in its zone.',
    caption: 'Three Pods of one app, in the zones east and west',
  },
  {
    id: 'keep-state',
    file: 'plugin.ts',
    title: 'Keep state between Pods',
    about:
      'Here, the nodes take turns. A variable at the top of the file would carry over from one of the workbench’s 30 days to the next, and skew the result. So `plugin` is a factory: each new scheduler calls `create`, and gets new variables.',
    caption: 'Three Pods, on one large node and two small ones',
  },
  {
    id: 'add-a-label',
    file: 'webhook.ts',
    title: 'Add a label',
    about: 'A Pod without a `team` label gets one with the name of its namespace.',
    caption: 'With this mutating webhook',
  },
  {
    id: 'set-requests',
    file: 'webhook.ts',
    title: 'Fill in a CPU request',
    about: 'Most of a Pod’s fields are optional. `??=` only sets a field if it’s missing.',
    caption: 'With this mutating webhook',
  },
  {
    id: 'deny-latest',
    file: 'webhook.ts',
    title: 'Deny the latest tag',
    about: 'An image without a tag means `latest`, too.',
    caption: 'With this validating webhook',
  },
];

/** Runs a recipe's program, and returns the recipe's code and the output. Throws if the program fails. */
export async function runRecipe({ id, file }: Recipe): Promise<{ code: string; result: string }> {
  const { outputs } = await prerender(`content/recipes/${id}.ts`);
  return {
    code: readText(`content/recipes/${id}/${file}`).trimEnd(),
    result: outputs.flatMap((output) => (output.kind === 'view' ? [output.text] : [])).join('\n'),
  };
}
