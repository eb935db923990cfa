/** The terminal's editor: `vi`, `kubectl edit` and manifests. */
import type { Locator, Page } from '@playwright/test';
import { expect, findAxeViolations, test } from './fixtures.ts';
import { fileOf, kubectl, lastAnswer, lineOf, openKubectl, replaceText, terminalOf } from './terminal.ts';

const button = (page: Page, name: string): Locator =>
  terminalOf(page).getByRole('button', { name, exact: true });
const saved = (page: Page, name: string) =>
  page.evaluate((key) => localStorage.getItem(key), `one-pod.file.${name}`);

/** Types into whatever has the focus. `⎋` is Escape. */
async function typeKeys(page: Page, text: string): Promise<void> {
  await expect(fileOf(page)).toBeFocused();
  for (const key of text) await (key === '⎋' ? page.keyboard.press('Escape') : page.keyboard.type(key));
}

test('the terminal’s editor changes the cluster’s objects, and edits and saves files', async ({ page }) => {
  await page.goto('playground/');

  await test.step('a manifest is saved while typing, and can be applied and diffed', async () => {
    const manifest = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: shop}\ndata: {color: red}';
    await openKubectl(page);
    await button(page, 'YAML').click();
    await expect(fileOf(page)).toContainText('kind: Pod');
    await replaceText(fileOf(page), manifest);
    await expect.poll(() => saved(page, 'pod.yaml')).toBe(manifest);
    await button(page, 'Save').click();
    await kubectl(page, 'vi pod.yaml');
    await expect(fileOf(page)).toContainText('color: red');
    await fileOf(page).press('Control+Enter');
    await expect(lastAnswer(page)).toHaveText('configmap/shop created');
    await expect(lineOf(page)).toBeFocused();
    await kubectl(page, manifest.replace('red', 'blue'));
    await button(page, 'Diff').click();
    await expect(lastAnswer(page)).toContainText('+ color: blue');
    await kubectl(page, 'ls');
    await expect(lastAnswer(page)).toHaveText('manifest.yaml playground.yaml pod.yaml');
  });

  await test.step('kubectl edit works with the mouse and the Save button, without vi commands', async () => {
    await kubectl(page, 'edit configmap shop');
    await fileOf(page).locator('.cm-line', { hasText: 'color: red' }).click();
    await typeKeys(page, 'dish');
    await button(page, 'Save').click();
    await kubectl(page, 'get configmap shop -o jsonpath={.data.color}');
    await expect(lastAnswer(page)).toHaveText('reddish');
  });

  await test.step('kubectl edit opens again when the change is rejected, and asks before it discards one', async () => {
    await kubectl(page, 'create deployment web --image nginx');
    await kubectl(page, 'edit deployment web');
    await typeKeys(page, '/^  replicas\n$i-⎋:wq\n');
    await expect(fileOf(page)).toContainText('# * spec.replicas: Invalid value: -1');
    await typeKeys(page, '/^  replicas\n$Xr2:x\n');
    await expect(lastAnswer(page)).toContainText('deployment.apps/web edited');
    await expect(lineOf(page)).toBeFocused();

    await kubectl(page, 'edit deployment web');
    await typeKeys(page, 'Gdd⎋');
    await button(page, 'Cancel').press('Enter');
    await expect(button(page, 'Keep editing')).toBeFocused();
    await button(page, 'Discard').click();
    await expect(lastAnswer(page)).toHaveText('Edit cancelled, no changes made.');
  });

  await test.step('vi’s commands work: only :q! discards a change, and Escape never does', async () => {
    await kubectl(page, 'cat > f.yaml <<EOF\nname: a\nDB_HOST: b\nEOF');
    await kubectl(page, 'vi f.yaml');
    await typeKeys(page, '/DB_');
    // Wait for the match to be highlighted, because axe checks its contrast below.
    await expect(fileOf(page).locator('.cm-searchMatch')).toHaveText('DB_');
    await page.keyboard.press('Enter');
    await typeKeys(page, 'iMY_⎋⎋⎋:q\n');
    await expect(terminalOf(page)).toContainText('No write since last change.');
    await expect(fileOf(page)).toContainText('MY_DB_HOST: b');
    expect(await findAxeViolations(page, { part: '#terminal' })).toEqual([]);
    await typeKeys(page, ':q!\n');
    await expect(lineOf(page)).toBeFocused();
    await expect(lineOf(page)).toHaveValue('');
    expect(await saved(page, 'f.yaml')).toBe('name: a\nDB_HOST: b\n');
    await kubectl(page, 'vi f.yaml');
    await typeKeys(page, 'dd:w\nx:q!\n');
    await expect(lineOf(page)).toBeFocused();
    expect(await saved(page, 'f.yaml')).toBe('DB_HOST: b\n');
    await kubectl(page, 'vi f.yaml');
    await typeKeys(page, 'A2⎋ZZ');
    await kubectl(page, 'cat f.yaml');
    await expect(lastAnswer(page)).toHaveText('DB_HOST: b2');
  });

  await test.step('in vi, one Escape closes the list of completions and leaves insert mode', async () => {
    await kubectl(page, 'cat > f.yaml <<EOF\napiVersion: v1\nkind: pod\nEOF');
    await kubectl(page, 'vi f.yaml');
    await expect(fileOf(page)).toContainText('Did you mean “Pod”?');
    await typeKeys(page, 'ggjfprPometa');
    await expect(terminalOf(page).getByRole('option', { name: /^metadata/ })).toBeVisible();
    await typeKeys(page, '⎋');
    await expect(terminalOf(page).getByRole('option')).toHaveCount(0);
    await typeKeys(page, ':wq\n');
    await expect(lineOf(page)).toBeFocused();
    expect(await saved(page, 'f.yaml')).toBe('apiVersion: v1\nkind: Pod\nmeta\n');
  });

  for (const [editor, start] of [
    ['nano', ''],
    ['vi', 'i'],
  ])
    await test.step(`in ${editor}, a new line keeps the indentation`, async () => {
      await kubectl(page, `${editor} ${editor}.yaml`);
      await typeKeys(page, `${start}x:\n  y:\n- z: 1\nq:\n- a:b\n- c⎋`);
      await expect
        .poll(() => saved(page, `${editor}.yaml`))
        .toBe('x:\n  y:\n  - z: 1\n    q:\n    - a:b\n    - c');
      await button(page, 'Save').click();
    });

  await test.step('vi on a node writes the file there', async () => {
    await kubectl(page, 'ssh node-1\nsudo vi notes.txt');
    await typeKeys(page, 'ihello⎋:wq\n');
    await kubectl(page, 'cat /root/notes.txt');
    await expect(lastAnswer(page)).toHaveText('hello');
    await expect(page.locator('#terminal .sign')).toHaveText('root@node-1:~#');
  });
});
