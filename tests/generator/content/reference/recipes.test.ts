// @module-tag slow
import { expect, test } from 'vitest';
import { recipes, runRecipe } from '../../../../src/generator/content/reference/recipes.ts';

test('each recipe does what its title says', async () => {
  const results: string[] = [];
  for (const recipe of recipes) results.push(`# ${recipe.title}\n${(await runRecipe(recipe)).result}`);
  expect(results.join('\n')).toMatchInlineSnapshot(`
    "# Fill one node at a time
    POD         BY DEFAULT  WITH PLUGIN
    web-1       node-1      node-1
    web-2       node-2      node-1
    web-3       node-3      node-1
    # Allow one replica per zone
    POD         BY DEFAULT  WITH PLUGIN
    web-1       east-1      east-1
    web-2       west-1      west-1
    web-3       east-2      no node
    # Keep state between Pods
    POD         BY DEFAULT  WITH PLUGIN
    web-1       large       large
    web-2       large       small-1
    web-3       large       small-2
    # Add a label
    $ kubectl run web --image nginx
    pod/web created
    $ kubectl label pod web --list
    run=web
    team=default
    # Fill in a CPU request
    $ kubectl run web --image nginx
    pod/web created
    $ kubectl get pod web -o jsonpath='{.spec..requests}'
    {"cpu":"100m"}
    # Deny the latest tag
    $ kubectl run web --image nginx
    Error from server: admission webhook "yours.example.com" denied the request: nginx needs a version
    $ kubectl run web --image nginx:1.30
    pod/web created"
  `);
});
