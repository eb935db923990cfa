/** One reader's journey in WebKit and Firefox, through the built book as `npm start` serves it: with the isolation headers. */

import { soakUnless } from '@one-pod/simulator/internal/tests/soak.ts';
import { expect, test } from '@playwright/test';
import type { CellElement } from '../../src/browser/widgets/cell/cell-element.ts';
import { buildVariant } from '../../src/extras/mysteries/core/variant.ts';
import { bookMystery } from '../../src/generator/content/mysteries.ts';
import { BOOK_RUN_TIMEOUT_MS } from '../../src/runtime/protocol.ts';
import type { InteractivePage } from './browsers/driven-page.ts';
import { Reader } from './browsers/reader.ts';
import { useBrowser } from './browsers/use-browser.ts';
import { readStep } from './read-step.ts';

const MANIFEST = `apiVersion: v1
kind: Pod
metadata: {name: pasted-shop}
spec: {containers: [{name: shop, image: nginx}]}
`;

for (const name of ['WebKitGTK', 'Firefox'] as const) {
  test.describe(name, () => {
    const browser = useBrowser(name);
    // The Chromium tests cover all of this. Here, each browser edits and runs a step, and a soak does the rest.
    const [inWebKit, inFirefox] = [soakUnless(name === 'WebKitGTK'), soakUnless(name === 'Firefox')];
    const inSoak = soakUnless(false);
    let page: InteractivePage;
    let reader: Reader;
    test.beforeAll(async () => {
      page = await browser().newPage();
      reader = new Reader(page);
    });

    async function open(path: string): Promise<void> {
      await page.goto(`${test.info().project.use.baseURL}${path}`);
      await page.evaluate((limit) => (document.runLimitMs = limit), BOOK_RUN_TIMEOUT_MS);
      expect(await page.evaluate(() => crossOriginIsolated, undefined)).toBe(true);
      // Use CodeMirror, the editor that phones get.
      await page.evaluate(() => localStorage.setItem('one-pod.editor', 'codemirror'), undefined);
      await reader.expectText('html:not([data-opening]) h1');
    }

    // This comes first, because it expects no saved program, and the tests share one browser profile.
    test('step 13’s picture follows its text and its what-ifs', inSoak, async () => {
      await open('3-handoff/filter/');
      await reader.expectText('one-pod-close-up[data-ready]');
      expect(await page.evaluate(readStep, 'Your nginx')).toEqual([]);
    });

    test('“Stop the API server” changes the title page’s story', inSoak, async () => {
      await open('');
      await reader.press('Follow it');
      // Wait for the scroll to end. It passes through the title, which would undo the button's effect.
      const hasArrived = (): boolean =>
        (document.getElementById('scene-send')?.getBoundingClientRect().top ?? innerHeight) < innerHeight / 2;
      await expect.poll(() => page.evaluate(hasArrived, undefined)).toBe(true);
      await reader.press('Stop the API server');
      await reader.expectText('#scene-send', 'was refused');
    });

    test('chapter 5’s warm-up brings nginx back', inSoak, async () => {
      await open('5-first-breath/');
      await reader.press('Make this change');
      await reader.expectText('.outcome', 'nginx is back');
      await reader.expectText('#log .command:last-child', 'Welcome to nginx!');
      // The trip's lines come from this browser's stack traces.
      await page.evaluate(() => document.getElementById('the-whole-trip')?.scrollIntoView(), undefined);
      for (const line of [
        'api.send(',
        '10 * node.room',
        'runtime.createContainer(',
        'runtime.startContainer(',
      ])
        await reader.expectText('.pod-trip', line);
    });

    test('the projector advances from the join slide to a step’s picture', inSoak, async () => {
      await open('projector/#90-minutes');
      await reader.press('Next');
      await reader.expectText('.slide', 'What happens next?');
      await reader.press('Next');
      await reader.expectText('.slide svg text');
    });

    test('double-clicking a word in a step’s code selects it, and typing replaces it', inSoak, async () => {
      // WebKit's driver waits for the page between the clicks, so on a busy machine it may send two single ones.
      await expect(async () => {
        await open('4-node/image-pull/');
        expect(await reader.doubleClick('--image nginx'), 'the page got a double click').toBe(true);
      }).toPass({ timeout: 150_000 });
      await page.keyboard.type('redis');
      await reader.expectText('.cm-line', "run nginx --image redis'");
    });

    test(
      'a scoring plugin that’s typed into step 14 changes the picture, and saving it blocks no other page',
      inWebKit,
      async () => {
        await open('3-handoff/score/');
        expect(await reader.textOf('.close-up-caption')).not.toContain('node-3');
        await reader.typeAfter('score(pod', " if (node.name === 'node-3') return 77;");
        await reader.expectText('.close-up-stage', '77');
        await reader.expectText('.close-up-caption', 'node-3');

        // WebKit freezes a page that the reader leaves, along with the locks that it holds.
        const saveOnLeaving = async (): Promise<void> => {
          const { cell } = document.querySelector('one-pod-cell[data-file^="steps/"]') as CellElement;
          await cell.whenOpen();
          addEventListener('pagehide', () => cell.applyTypedText(`${cell.tabs.openText.peek()}// left`));
        };
        await page.evaluate(saveOnLeaving, undefined);
        await open('2-gate/authentication/');
        await reader.press('authentication.ts');
        await reader.typeAfter('const myName', ' // arrived');
        await reader.expectText('.cm-line', '// arrived');
      },
    );

    test('a webhook that’s typed into step 7 changes the picture', inSoak, async () => {
      await open('2-gate/mutating-admission/');
      await reader.typeAfter('patched(object', " pod.spec.hostname = 'typed';");
      await reader.expectText('.close-up-stage', 'hostname');
    });

    for (const [path, typed, seen, where] of [
      ['2-gate/defaulting-and-validation/', 'imagePullPolicy: Sometimes', 'Unsupported value', inSoak],
      ['5-first-breath/runc/', 'command: [ngnix]', 'StartError', inFirefox],
      ['7-life/rollout/', 'lifecycle: {preStop: {sleep: {seconds: 5}}}', 'Lost requests: 0', inSoak],
    ] as const)
      test(`YAML that’s typed into ${path} runs`, where, async () => {
        await open(path);
        await reader.press(path.includes('rollout') ? 'deployment.yaml' : 'pod.yaml');
        await reader.typeAfter('image: nginx', `\n${typed}`);
        await reader.expectText('one-pod-cell[data-file^="steps/"] .result', seen);
      });

    test('the terminal creates a Pod', inSoak, async () => {
      await open('playground/');
      await reader.runCommand('kubectl run typed --image nginx');
      await reader.expectText('[role="log"]', 'pod/typed created');
    });

    test('the title page tells the story of a pasted manifest', inSoak, async () => {
      await open('');
      await reader.press('Try another command');
      await reader.press('Your own YAML');
      await reader.paste('dialog textarea', MANIFEST);
      await reader.press('Run it');
      await reader.expectText('#scene-store', 'pasted-shop');
    });

    test('the rehearsal page reports that its example’s rollout never finishes', inSoak, async () => {
      await open('rehearsal/');
      await reader.expectText('[data-event="rollout"]', 'never finishes');
    });

    test('a mystery starts broken, and its fix solves it', inSoak, async () => {
      await open('mysteries/play/#stuck-pending/1');
      await reader.press('Start');
      await reader.expectText('[role="log"]', /0\/1 +Pending/);
      expect(await reader.textOf('main')).not.toContain('Solved');
      for (const line of buildVariant(bookMystery('stuck-pending'), 1).causes.flatMap(({ fix }) => fix))
        await reader.runCommand(line);
      await reader.expectText('main', 'Solved');
    });
  });
}
