/**
 * Tests the terminal, which runs commands on the page's cluster. terminal-editor.spec.ts tests its editor.
 */
import { cell, outputOf, run } from './cell-card.ts';
import { liveCloseUp } from './close-up-controls.ts';
import { expect, phone, test } from './fixtures.ts';
import { scorePage } from './run-column.ts';
import {
  fileOf,
  jumpToEnd,
  kubectl,
  lastAnswer,
  lineOf,
  logOf,
  openKubectl,
  statusOf,
  terminalOf,
} from './terminal.ts';

test('the terminal has the usual shortcuts, runs commands on the current run’s cluster, and streams their output', async ({
  page,
}) => {
  await page.goto(scorePage);
  const input = lineOf(page);
  await jumpToEnd(page);

  await test.step('an unfinished heredoc shows a hint on how to end it', async () => {
    await kubectl(page, 'kubectl apply -f - <<EOF');
    await expect(statusOf(page)).toContainText('end the text with the word after <<');
  });

  await test.step('a 10 MB paste is rejected with a message that states the limit', async () => {
    await lineOf(page).evaluate((input) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', 'x'.repeat(10_000_000));
      input.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
    });
    await expect(statusOf(page)).toHaveText("That's 10 MB. You can paste up to 2 MB here.");
  });

  await test.step('the arrows walk through the history, and Ctrl+R searches it', async () => {
    for (const line of ['get pods', 'get nodes']) await kubectl(page, line);
    await expect(lastAnswer(page)).toContainText('control-plane');
    await input.fill('des');
    await input.press('ArrowUp');
    await expect(input).toHaveValue('get nodes');
    await input.press('ArrowUp');
    await expect(input).toHaveValue('get pods');
    await input.press('ArrowDown');
    await input.press('ArrowDown');
    await expect(input).toHaveValue('des');
    await input.press('Control+u');
    await expect(input).toHaveValue('');
    await input.press('Control+r');
    await input.pressSequentially('get');
    const match = terminalOf(page).locator('.match');
    await expect(match).toHaveText('get nodes');
    await input.press('Control+r');
    await expect(match).toHaveText('get pods');
    await input.press('Control+r');
    await expect(match).toContainText('No earlier command contains "get".');
    await input.press('Escape');
    await expect(input).toHaveValue('get pods');
  });

  await test.step('“Turn this into a program” creates a program with the same output as the typed commands', async () => {
    await kubectl(page, '$ kubectl run web --image nginx\nsleep 9s\nget pods');
    await expect(lastAnswer(page)).toContainText('Running');
    const printed = await lastAnswer(page).textContent();
    await page.getByRole('button', { name: 'Turn this into a program' }).click();
    const card = page.getByRole('region', { name: 'Your own program' }).locator('one-pod-cell');
    await expect(card.locator('[data-part="code"]')).toContainText(
      "await cluster.kubectl('run web --image nginx');",
    );
    await expect(card.locator('[data-part="code"]')).toContainText(
      /await cluster\.until\(\{ time: '[\d.]+\w+' \}\);/,
    );
    await run(card);
    // Ignore whitespace, because the program's output is rendered as a table.
    const stripWhitespace = (text: string | null): string => (text ?? '').replaceAll(/\s/g, '');
    await expect
      .poll(async () => stripWhitespace(await outputOf(card).textContent()))
      .toContain(stripWhitespace(printed));
  });

  await test.step('Tab completes the names in the live cluster, and lists the choices', async () => {
    const spoken = page.locator('#terminal .choices [aria-live]');
    await input.fill('delete pod ');
    await input.press('Tab');
    await expect(spoken).toHaveText('2 completions: nginx, web');
    await page.locator('#terminal .choices button').getByText('web', { exact: true }).click();
    await expect(input).toHaveValue('delete pod web ');
  });

  await test.step('after another run, commands go to that run’s cluster', async () => {
    await run(cell(page, 'steps/score.ts'));
    await kubectl(page, 'get pods');
    await expect(lastAnswer(page)).toContainText('nginx');
    await expect(lastAnswer(page)).not.toContainText('web');
    await expect(logOf(page)).toContainText(/On the cluster of .*plugin\.ts:/);
  });

  await kubectl(page, 'clear');
  await expect(lastAnswer(page)).toHaveCount(0);

  await test.step('-w streams, and Ctrl+C stops it', async () => {
    await kubectl(page, 'get pods -w');
    await expect(lastAnswer(page)).toContainText('Running');
    await expect(statusOf(page)).toContainText('Watching… the cluster is at');
    const before = await statusOf(page).textContent();
    await expect(statusOf(page)).not.toHaveText(before ?? '');
    // A command that's typed during the watch is queued.
    await kubectl(page, 'get nodes');
    await lineOf(page).press('Control+c');
    await expect(lastAnswer(page)).toContainText('control-plane');
    await expect(page.locator('#terminal .answer').first()).toContainText('^C');
    await expect(statusOf(page)).toHaveText('');
  });

  await test.step('watch redraws in place', async () => {
    await kubectl(
      page,
      'delete pod nginx --now\ncreate deployment web --image nginx\nwatch -n1 kubectl get pods',
    );
    await expect(lastAnswer(page)).toContainText(/web-.*Running/);
    await expect(lastAnswer(page)).not.toHaveText((await lastAnswer(page).textContent()) ?? '');
    await expect(lastAnswer(page).locator('.line')).toHaveCount(4);
    await lineOf(page).press('Control+c');
  });

  await test.step('the repeated lines of a blocked drain are folded', async () => {
    await kubectl(page, 'create pdb web --selector app=web --min-available 1');
    await kubectl(page, 'drain node-1 node-2 node-3 --ignore-daemonsets --timeout 100s');
    await expect(lastAnswer(page)).toHaveAttribute('data-exit-code', '1');
    const lines = lastAnswer(page).locator('.line');
    const shown = await lines.count();
    expect(shown).toBeLessThan(25);
    await lastAnswer(page)
      .getByText(/^\d+ more lines like these$/)
      .click();
    await expect.poll(() => lines.count()).toBeGreaterThan(shown + 30);
  });

  await test.step('a long command shows its progress, and Stop ends it', async () => {
    await kubectl(page, 'sleep 2000h');
    await expect(statusOf(page)).toContainText('Running… the cluster is at');
    // The page stays responsive while the command runs.
    await page.getByRole('link', { name: 'Skip to the text' }).focus();
    await terminalOf(page).getByRole('button', { name: 'Stop' }).click();
    await expect(lastAnswer(page)).toHaveText('^C');
    await kubectl(page, 'get nodes');
    await expect(lastAnswer(page)).toContainText('control-plane');
  });

  await test.step('after ssh, the prompt shows the node and the directory until Ctrl+D', async () => {
    await kubectl(page, 'ssh node-1\ncd /etc\nsystemctl is-active kubelet');
    await expect(lastAnswer(page)).toHaveText('active');
    await expect(page.locator('#terminal .sign')).toHaveText('root@node-1:/etc#');
    await expect(lineOf(page)).toHaveAccessibleName('Command on node-1');
    await lineOf(page).press('Control+d');
    await expect(lastAnswer(page)).toContainText('Connection to node-1 closed.');
    await expect(page.locator('#terminal .sign')).toHaveText('$');
  });

  await test.step('the terminal opens over the text, can be dragged to full height, and closes with Escape', async () => {
    const box = async () => (await terminalOf(page).boundingBox()) ?? { y: 0, width: 0, height: 0 };
    await input.press('Escape');
    const link = page.getByRole('main').getByRole('link').first();
    await link.focus();
    await page.keyboard.press('Alt+k');
    await expect(lineOf(page)).toBeFocused();
    const { y, width, height } = await box();
    expect([Math.round(y + height), width < 640]).toEqual([720, true]);
    await page.mouse.move(width / 2, y + 4);
    await page.mouse.down();
    await page.mouse.move(width / 2, 0, { steps: 3 });
    await page.mouse.up();
    const full = await box();
    expect(full.y).toBeGreaterThan(30);
    expect(full.y).toBeLessThan(70);
    await page.getByRole('separator', { name: 'Height of the terminal' }).press('ArrowDown');
    await expect.poll(async () => Math.round(full.height - (await box()).height)).toBe(72);
    await lineOf(page).fill('get po');
    await lineOf(page).press('Escape');
    await expect(link).toBeFocused();
    await expect(lineOf(page)).toBeHidden();
    await openKubectl(page);
    await expect(lineOf(page)).toHaveValue('get po');
  });
});

test('the picture and the terminal show the same moment of the run', async ({ page }) => {
  await page.goto('3-handoff/bind/');
  const closeUp = await liveCloseUp(page);
  await page.locator('.lesson > [data-cue="Store"]').dispatchEvent('click');
  await expect(closeUp).toContainText('The binding puts');

  await test.step('commands run at the picture’s moment, and don’t change the picture', async () => {
    await kubectl(page, 'wait --for=condition=Ready pod/nginx');
    await expect(lastAnswer(page)).toContainText('condition met');
    await kubectl(page, 'get pods -o wide');
    await expect(lastAnswer(page)).toContainText(/Pending.*node-1/);
    await expect(closeUp).toContainText('The binding puts');
  });

  await test.step('a laptop shows NODE without scrolling, even next to a Deployment’s long Pod names', async () => {
    await page.setViewportSize({ width: 1366, height: 768 });
    await kubectl(page, 'create deployment nginx --image nginx\nsleep 100ms\nget pods -o wide');
    await expect(lastAnswer(page)).toContainText(/nginx-\w+-\w+ +0\/1 +ContainerCreating/);
    await expect(lastAnswer(page).getByText('node-1').first()).toBeInViewport({ ratio: 1 });
    await terminalOf(page).getByRole('button', { name: 'Back to the picture' }).click();
  });

  await test.step('a suggested command runs at the moment that its paragraph describes', async () => {
    await page.locator('.try-command a').press('Enter');
    await expect(lastAnswer(page)).toContainText(/Pending.*(<none>\s*){4}/);
    await expect(lastAnswer(page), '“Back to the picture” has discarded the Deployment').not.toContainText(
      'nginx-',
    );
  });
});

test.describe('on a phone', () => {
  test.use({ viewport: phone, hasTouch: true, isMobile: true });

  test('the terminal works by touch', async ({ page }) => {
    await page.goto(scorePage);

    await test.step('autocapitalization is off, Run and Tab are easy to tap, and wide tables scroll', async () => {
      const input = lineOf(page);
      await page.getByRole('button', { name: 'kubectl terminal' }).tap();
      await expect(input).toHaveAttribute('autocapitalize', 'off');
      await input.fill('run nginx --image nginx');
      const isWhole = (element: HTMLElement | SVGElement) => element.scrollWidth <= element.clientWidth;
      expect(await input.evaluate(isWhole), 'the whole command is in view').toBe(true);
      await input.fill('get no');
      await page.getByRole('button', { name: 'Tab' }).tap();
      await expect(input).toHaveValue('get nodes ');
      const enter = terminalOf(page).getByRole('button', { name: 'Run' });
      expect((await enter.boundingBox())?.height).toBeGreaterThanOrEqual(44);
      await input.fill('get nodes -o wide');
      await enter.tap();
      await expect(lastAnswer(page)).toContainText('CONTAINER-RUNTIME');
      await page.getByRole('button', { name: 'Last command' }).tap();
      await expect(input).toHaveValue('get nodes -o wide');
      for (const line of ['describe node node-1', 'get node node-1 -o yaml']) {
        await kubectl(page, line);
        await expect(lastAnswer(page)).toContainText('kubernetes.io/hostname');
      }
      expect(await logOf(page).evaluate(isWhole), 'the table is wider than the log').toBe(false);
      // Each row is one line, with its columns in the same places.
      const nodes = page.locator('#terminal .answer').first();
      const places = await nodes.locator('.line').evaluateAll((lines) =>
        lines.map((line) => {
          const { x, y } = line.getBoundingClientRect();
          return [...line.children].map((cell) => {
            const box = cell.getBoundingClientRect();
            return [Math.round(box.x - x), Math.round(box.y - y)];
          });
        }),
      );
      expect(places).toHaveLength(5);
      for (const line of places) expect(line).toEqual(places[0]);
      expect(places[0]?.at(-1)?.[0]).toBeGreaterThan(phone.width);
      await expect(logOf(page)).toHaveCSS('overflow-x', 'auto');
      await kubectl(page, 'clear');
      await expect(page.locator('#terminal .answer')).toHaveCount(0);
    });

    await test.step('vi has no command mode, because a phone has no Escape key', async () => {
      await kubectl(page, 'vi a.txt');
      await expect(fileOf(page)).toBeFocused();
      await page.keyboard.type('dd');
      await terminalOf(page).getByRole('button', { name: 'Save', exact: true }).tap();
      expect(await page.evaluate(() => localStorage.getItem('one-pod.file.a.txt'))).toBe('dd');
    });

    await test.step('exec -it opens a shell in the container, where the next lines go', async () => {
      await jumpToEnd(page);
      await kubectl(page, 'exec -ti nginx -- bash');
      const input = page.getByRole('textbox', { name: 'Input for the container' });
      await expect(input).toBeFocused();
      await expect(page.locator('#terminal form .sign')).toHaveText(/^root@nginx:\/#$/);
      for (const line of ['echo hello', 'exit']) {
        await input.fill(line);
        await input.press('Enter');
      }
      await expect(lastAnswer(page)).toContainText(/:\/# echo hello\s+hello\s+root@nginx:\/# exit/);
      await expect(lineOf(page)).toBeFocused();
      await kubectl(page, 'exec -it nginx -- sh');
      await expect(input).toBeFocused();
      await terminalOf(page).getByRole('button', { name: 'Stop' }).click();
      await expect(lastAnswer(page)).toHaveText(/^#\s+\^C$/);
      await page.getByRole('button', { name: 'Turn this into a program' }).click();
      await expect(page.getByRole('region', { name: 'Your own program' })).toContainText('echo hello');
    });
  });
});
