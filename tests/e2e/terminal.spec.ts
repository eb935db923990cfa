/** The terminal: commands against the cluster of the page's run, in the sandbox. Its editor is in terminal-editor.spec.ts. */
import type { Page } from '@playwright/test';
import { pageOf } from './cell-card.ts';
import { desktop, everythingFetched, expect, phone, test } from './fixtures.ts';
import { goToEvent, openMap, scrubberOf } from './run-column.ts';
import { kubectl, lastAnswer, lineOf, logOf, openKubectl, statusOf, terminalOf } from './terminal.ts';

const handoff = pageOf('steps/score.ts');

/** The page beside its column, and then as on a phone, where the drawer spans the window. */
async function atBothWidths(page: Page, check: () => Promise<void>): Promise<void> {
  for (const viewport of [desktop, phone])
    await test.step(`${viewport.width} px`, async () => {
      await page.setViewportSize(viewport);
      await openKubectl(page);
      await check();
    });
}

test('commands run against the cluster of the current run, with or without the word kubectl', async ({
  page,
}) => {
  await page.goto(handoff);
  await kubectl(page, '$ kubectl run web --image nginx');
  await expect(lastAnswer(page)).toHaveText('pod/web created');
  await kubectl(page, 'kubectl get pods');
  await expect(lastAnswer(page)).toContainText('web');
  const cell = page.locator('one-pod-cell[data-file="steps/score.ts"]');
  await cell.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(cell.locator('[data-part="status"]').first()).toHaveText('Ran');
  await kubectl(page, 'get pods');
  await expect(lastAnswer(page)).toContainText('nginx');
  await expect(lastAnswer(page)).not.toContainText('web');
  await expect(logOf(page)).toContainText(/On the cluster of .*plugin\.ts:/);
});

test('commands change the step’s cluster', async ({ page }) => {
  await page.goto(handoff);

  await test.step('a Deployment gets its Pods, is scaled, and goes with them', async () => {
    await kubectl(page, 'create deployment web --image nginx --replicas 2');
    await expect(lastAnswer(page)).toHaveText('deployment.apps/web created');
    await kubectl(page, 'rollout status deployment/web');
    await expect(lastAnswer(page)).toContainText('deployment "web" successfully rolled out');
    await kubectl(page, 'scale deployment web --replicas 3');
    await expect(lastAnswer(page)).toHaveText('deployment.apps/web scaled');
    await kubectl(page, 'get pods -l app=web --no-headers');
    await expect(lastAnswer(page)).toHaveText(/^(web-\w+-\w{5} [^\n]+\n?){3}$/);
    await kubectl(page, 'delete deployment web');
    await expect(lastAnswer(page)).toHaveText('deployment.apps "web" deleted from default namespace');
    await kubectl(page, 'wait --for=delete pod -l app=web');
    await expect(lastAnswer(page)).not.toContainText('…');
    await kubectl(page, 'get pods -l app=web');
    await expect(lastAnswer(page)).toHaveText('No resources found in default namespace.');
  });

  await test.step('YAML is typed behind <<EOF, or kept in a file', async () => {
    await kubectl(page, 'kubectl apply -f - <<EOF');
    await expect(statusOf(page)).toContainText('end the text with the word after <<');
    const manifest = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: settings\ndata:\n  a: b\nEOF';
    await kubectl(page, `kubectl apply -f - <<EOF\n${manifest}`);
    await expect(lastAnswer(page)).toHaveText('configmap/settings created');
    await kubectl(page, 'apply -f pod.yaml');
    await expect(lastAnswer(page)).toHaveText('pod/web created');
    await kubectl(page, 'apply -f pod.yaml');
    await expect(lastAnswer(page)).toHaveText('pod/web unchanged');
    await kubectl(page, 'get cm settings -o yaml > settings.yaml');
    await kubectl(page, 'cat settings.yaml');
    await expect(lastAnswer(page)).toContainText('kind: ConfigMap');
  });

  await test.step('curl reaches nginx through port-forward', async () => {
    await kubectl(page, '-n default port-forward nginx 8080:80');
    await kubectl(page, 'curl localhost:8080');
    await expect(lastAnswer(page)).toContainText('Welcome to nginx!');
  });
});

test('a command that doesn’t end is stopped', async ({ page }) => {
  await page.goto(handoff);

  await test.step('-w streams, and Ctrl-C stops it', async () => {
    await kubectl(page, 'run nginx --image nginx');
    await kubectl(page, 'get pods -w');
    await expect(lastAnswer(page)).toContainText('Running');
    await expect(statusOf(page)).toContainText('Watching… the cluster is at');
    const before = await statusOf(page).textContent();
    await expect(statusOf(page)).not.toHaveText(before ?? '');
    // What is typed meanwhile waits for its turn.
    await kubectl(page, 'get nodes');
    await lineOf(page).press('Control+c');
    await expect(lastAnswer(page)).toContainText('control-plane');
    await expect(page.locator('#terminal .answer').nth(1)).toContainText('^C');
    await expect(statusOf(page)).toHaveText('');
  });

  await test.step('-w is stopped by the Stop button; a long command shows progress and is stopped by it, too', async () => {
    const stop = terminalOf(page).getByRole('button', { name: 'Stop' });
    await atBothWidths(page, async () => {
      await kubectl(page, 'get pods -w');
      await expect(lastAnswer(page)).toContainText('nginx');
      await stop.click();
      await expect(lastAnswer(page)).toHaveText(/\^C$/);
    });
    await page.setViewportSize(desktop);
    await kubectl(page, 'sleep 2000h');
    await expect(statusOf(page)).toContainText('Running… the cluster is at');
    // The page answers meanwhile.
    await page.getByRole('link', { name: 'Skip to the text' }).focus();
    await stop.click();
    await expect(lastAnswer(page)).toHaveText('^C');
    await kubectl(page, 'get nodes');
    await expect(lastAnswer(page)).toContainText('control-plane');
  });
});

test('history is kept per browser, walked by the arrows and searched by Ctrl-R', async ({ page }) => {
  await page.goto(handoff);
  for (const line of ['run web --image nginx', 'get pods', 'get nodes']) {
    await kubectl(page, line);
    await expect(lastAnswer(page)).not.toHaveText('…');
  }
  await page.goto('playground/');
  const input = lineOf(page);
  await atBothWidths(page, async () => {
    await input.focus();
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
});

test('Tab completes verbs, flags, kinds and the names in the live cluster, and lets the keyboard out', async ({
  page,
}) => {
  await page.goto(handoff);
  await kubectl(page, 'run web --image nginx');
  await expect(lastAnswer(page)).toHaveText('pod/web created');
  const input = lineOf(page);
  const spoken = page.locator('#terminal .choices [role="status"]');
  const completed = async (line: string, expected: string) => {
    await input.fill(line);
    await input.press('Tab');
    await expect(input).toHaveValue(expected);
  };
  await completed('dele', 'delete ');
  await completed('delete pod ', 'delete pod ');
  await expect(spoken).toHaveText('2 completions: nginx, web');
  await completed('delete pod w', 'delete pod web ');
  await completed('delete pod web --gra', 'delete pod web --grace-period ');
  await completed('get ns -n kube-s', 'get ns -n kube-system ');
  await completed('get p', 'get p');
  const choices = page.locator('#terminal .choices button');
  await expect(spoken).toContainText('completions: persistentvolumeclaims, persistentvolumes');
  await choices.getByText('pods', { exact: true }).click();
  await expect(input).toHaveValue('get pods ');
  await input.fill('get pods');
  await input.press('Escape');
  await expect(input).not.toBeFocused();
});

test('the terminal explains itself', async ({ page }) => {
  await page.goto(handoff);

  await test.step('help links to the official reference', async () => {
    for (const line of ['run --help', 'kubectl help run', 'help run']) {
      await kubectl(page, line);
      await expect(lastAnswer(page)).toContainText(
        'https://kubernetes.io/docs/reference/kubectl/generated/kubectl_run/',
      );
    }
  });

  await test.step('a program that the page lacks is named, and clear clears', async () => {
    await kubectl(page, 'docker ps');
    await expect(lastAnswer(page)).toContainText("docker isn't simulated on this page.");
    await kubectl(page, 'plugin list');
    await expect(lastAnswer(page)).toContainText('kubectl plugin looks for programs');
    await kubectl(page, 'rum nginx');
    await expect(lastAnswer(page)).toContainText('Did you mean this?');
    await kubectl(page, 'ls');
    await expect(lastAnswer(page)).toHaveText('pod.yaml');
    await kubectl(page, 'clear');
    await expect(page.locator('#terminal .answer')).toHaveCount(0);
  });

  await test.step('the prompt says which node the next line goes to', async () => {
    await kubectl(page, 'ssh node-1\ncd /etc\nsystemctl is-active kubelet');
    await expect(lastAnswer(page)).toHaveText('active');
    await expect(page.locator('#terminal .sign')).toHaveText('root@node-1:/etc#');
    await expect(lineOf(page)).toHaveAccessibleName('Command on node-1');
    await lineOf(page).press('Control+d');
    await expect(lastAnswer(page)).toContainText('Connection to node-1 closed.');
    await expect(page.locator('#terminal .sign')).toHaveText('$');
  });
});

// The note only appears once, so each line needs a new page.
for (const line of ['top pods', 'kubectl top pods | head -2', 'kubectl top pods; kubectl get pods -w'])
  test(`${line}: the note about metrics-server is above the table`, async ({ page }) => {
    await page.goto(handoff);
    await kubectl(page, line);
    await expect(lastAnswer(page)).toHaveText(/^kubectl top needs metrics-server, [^\n]+\nNAME +CPU/);
    expect((await lastAnswer(page).textContent())?.match(/metrics-server/g)).toHaveLength(1);
  });

test('exec -it opens a shell in the container, where the next lines go', async ({ page }) => {
  await page.setViewportSize(phone);
  await page.goto(handoff);
  await openKubectl(page);
  const image = 'gcr.io/google-samples/kubernetes-bootcamp:v1';
  await kubectl(page, `kubectl create deployment kubernetes-bootcamp --image=${image}`);
  await kubectl(page, 'kubectl rollout status deployment/kubernetes-bootcamp');
  await expect(lastAnswer(page)).toContainText('successfully rolled out');
  await kubectl(page, 'export POD_NAME=$(kubectl get pods -l app=kubernetes-bootcamp -o name)');
  await kubectl(page, 'kubectl exec -ti $POD_NAME -- bash');
  const input = page.getByRole('textbox', { name: 'Input for the container' });
  await expect(input).toBeFocused();
  await expect(page.locator('#terminal form .sign')).toHaveText(/^root@kubernetes-bootcamp-\S+:\/#$/);
  for (const line of ['curl http://localhost:8080', 'exit']) {
    await input.fill(line);
    await input.press('Enter');
  }
  await expect(lastAnswer(page)).toContainText(
    /:\/# curl http:\/\/localhost:8080\s+Hello Kubernetes bootcamp! [\s\S]+:\/# exit/,
  );
  await expect(lineOf(page)).toBeFocused();
  await kubectl(page, 'exec -it nginx -- sh');
  await expect(input).toBeFocused();
  await terminalOf(page).getByRole('button', { name: 'Stop' }).click();
  await expect(lastAnswer(page)).toHaveText(/^#\s+\^C$/);
  await page.getByRole('button', { name: 'Turn this into a program' }).click();
  await expect(page.getByRole('region', { name: 'Your own program' })).toContainText(
    'curl http://localhost:8080',
  );
});

test('the drawer opens over the text, is dragged to full height, and Escape leads back', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto(handoff);
  const box = async () => (await terminalOf(page).boundingBox()) ?? { y: 0, width: 0, height: 0 };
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

test('watch redraws in place, and a blocked drain is folded', async ({ page }) => {
  await page.goto('playground/');
  await page.getByRole('button', { name: 'New cluster' }).click();
  await kubectl(page, 'create deployment web --image nginx');
  await kubectl(page, 'watch -n1 kubectl get pods');
  await expect(lastAnswer(page)).toContainText(/Running +0 +[3-9]s/, { timeout: 45_000 });
  await expect(lastAnswer(page).locator('.line')).toHaveCount(4);
  await lineOf(page).press('Control+c');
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

test('text is pasted', async ({ page }) => {
  await page.goto(handoff);

  await test.step('several pasted lines run one after the other', async () => {
    await kubectl(page, '$ kubectl run web \\\n    --image nginx\n$ kubectl get pods');
    await expect(lastAnswer(page)).toContainText(/web +0\/1/);
  });

  await test.step('a paste of 10 MB is refused at once, and says how much fits', async () => {
    await atBothWidths(page, async () => {
      await lineOf(page).evaluate((input) => {
        const clipboardData = new DataTransfer();
        clipboardData.setData('text/plain', 'x'.repeat(10_000_000));
        input.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }));
      });
      const words = "That's 10 MB. You can paste up to 2 MB here.";
      await expect(statusOf(page)).toHaveText(words, { timeout: 2_000 });
      await kubectl(page, 'get nodes');
      await expect(lastAnswer(page)).toContainText('node-1');
      await kubectl(page, 'clear');
    });
  });
});

test('at an earlier moment of the player reads answer from then, and a write forks the run there', async ({
  page,
}) => {
  await page.goto(handoff);
  const scrubber = scrubberOf(page);
  const banner = page.locator('#terminal .moment');
  await openMap(page);
  await scrubber.press('Home');
  await expect(banner).toContainText('a new run starts from here');
  await kubectl(page, 'get pods');
  await expect(lastAnswer(page)).toHaveText('No resources found in default namespace.');
  await banner.getByRole('button', { name: 'Back to now' }).click();
  await expect(banner).toBeHidden();
  await kubectl(page, 'run web --image nginx');
  await kubectl(page, 'sleep 60s');
  await kubectl(page, 'run late --image nginx');
  await expect(lastAnswer(page)).toHaveText('pod/late created');

  // The film starts with the last command, so at its start, the Pod `late` doesn't exist yet.
  await scrubber.press('Home');
  await expect(banner).toContainText('The cluster before your command');
  await kubectl(page, 'run other --image nginx');
  await expect(lastAnswer(page)).toHaveText('pod/other created', { timeout: 20_000 });
  await expect(banner).toBeHidden();
  await expect(logOf(page)).toContainText(/On the cluster of .+, changed at .+:/);
  await kubectl(page, 'sleep 5s');
  await kubectl(page, 'get pods');
  await expect(lastAnswer(page)).toContainText(/other +1\/1 +Running/);
  await expect(lastAnswer(page)).toContainText(/web +1\/1 +Running/);
  await expect(lastAnswer(page)).not.toContainText('late');
  await expect(page.locator('.player [data-pod="default/other"]')).toBeVisible();

  // The run of the book, where the reader has typed nothing: its program stops there, too. The player itself is late.
  await page.route('**/show-player.*.js', async (route) => {
    await new Promise((resolve) => setTimeout(resolve, 1_000));
    await route.continue();
  });
  await page.goto('4-node/cni-add/');
  await openMap(page);
  await goToEvent(page, 'request.sent');
  await kubectl(page, 'run first --image nginx');
  await expect(lastAnswer(page)).toHaveText('pod/first created', { timeout: 20_000 });
  await kubectl(page, 'get pods');
  await expect(lastAnswer(page)).toContainText('first');
  await page.getByRole('button', { name: 'Turn this into a program' }).click();
  await expect(statusOf(page)).toContainText('You went back to a moment while a command was running');
});

test('what was typed becomes a cell that does the same', async ({ page }) => {
  await page.goto(handoff);
  await kubectl(page, 'run web --image nginx');
  await kubectl(page, 'sleep 90s');
  await kubectl(page, 'get pods');
  await expect(lastAnswer(page)).toContainText('Running');
  const printed = await lastAnswer(page).textContent();
  await page.getByRole('button', { name: 'Turn this into a program' }).click();
  const cell = page.getByRole('region', { name: 'Your own program' }).locator('one-pod-cell');
  await expect(cell.locator('[data-part="code"]')).toContainText(
    "await cluster.kubectl('run web --image nginx');",
  );
  await expect(cell.locator('[data-part="code"]')).toContainText(
    /await cluster\.until\(\{ time: '[\d.]+\w+' \}\);/,
  );
  await cell.getByRole('button', { name: 'Run', exact: true }).click();
  // The program shows the same as a table.
  const words = (text: string | null): string => (text ?? '').replaceAll(/\s/g, '');
  await expect
    .poll(async () => words(await cell.locator('[data-part="output"]').textContent()))
    .toContain(words(printed));
});

test('everything works without a network, once the engine is there', async ({ page, context }) => {
  await page.goto(handoff);
  await kubectl(page, 'run web --image nginx');
  await expect(lastAnswer(page)).toHaveText('pod/web created');
  await everythingFetched(page);
  await context.setOffline(true);
  await kubectl(page, 'get pod web -o yaml');
  await expect(lastAnswer(page)).toContainText('apiVersion: v1');
  await kubectl(page, 'drain --help');
  await expect(lastAnswer(page)).toContainText('Cordon a node and evict its Pods.');
  await kubectl(page, 'get pods -w');
  await lineOf(page).press('Control+c');
  await expect(lastAnswer(page)).toContainText('^C');
});

test.describe('on a phone', () => {
  test.use({ viewport: phone, hasTouch: true, isMobile: true });

  test('nothing is capitalized, Run and Tab have room for a finger, and wide tables scroll', async ({
    page,
  }) => {
    await page.goto(handoff);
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
    expect(await logOf(page).evaluate((log) => log.scrollWidth - log.clientWidth)).toBe(0);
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
    await expect(nodes).toHaveCSS('overflow-x', 'auto');
  });

  test('the Playground has the built-ins', async ({ page }) => {
    await page.goto('playground/#typescript');
    await expect(page.getByRole('combobox', { name: 'Built-in' })).toBeVisible();
  });
});
