/**
 * Checks that the built book only needs features of the oldest browsers that the README names, and that it's
 * still readable in even older ones.
 */
import { globSync, readdirSync, readFileSync } from 'node:fs';
import { test as plainTest } from '@playwright/test';
import { transform } from 'sucrase';
import { type TooNew, tooNewInBundle, tooNewInStyles } from '../../scripts/lint/browser-support.ts';
import { FIRST_RUN } from '../../src/runtime/assets.ts';
import { needsNode } from '../../src/runtime/needs-node.ts';
import { cell, run } from './cell-card.ts';
import { expect, test } from './fixtures.ts';

const files = (): string[] =>
  readdirSync('dist', { recursive: true, encoding: 'utf8' }).map((file) => file.replaceAll('\\', '/'));
const read = (file: string): string => readFileSync(`dist/${file}`, 'utf8');

/** Features that are too new for those browsers, but allowed. Only add one if the book works without it. */
const harmless: readonly { readonly where: RegExp; readonly names: readonly string[] }[] = [
  // Finer points of typography, scroll bars and printing.
  {
    where: /\.css$/,
    names: [
      ...[
        'text-wrap',
        'text-size-adjust',
        'text-spacing-trim',
        'scrollbar-width',
        'scrollbar-color',
        'scrollbar-gutter',
      ],
      ...['@page', 'zoom', 'break-after: avoid', 'orphans', 'widows'],
    ],
  },
  // These only switch off what Safari doesn't do: forced colors and scroll anchoring.
  { where: /\.css$/, names: ['forced-color-adjust', 'overflow-anchor'] },
  // This only keeps the cursor of Monaco's hidden input from blinking.
  { where: /^_astro\/monaco-/, names: ['caret-animation'] },
  // CodeMirror and xterm.js only use these after they've found `requestIdleCallback`.
  { where: /^_astro\//, names: ['cancelIdleCallback', '.timeRemaining'] },
  // Preact falls back to `insertBefore`.
  { where: /^_astro\//, names: ['.moveBefore'] },
  // Preact's signals only use `Symbol.dispose` as a property key, so it may be undefined.
  { where: /^_astro\/base\./, names: ['Symbol.dispose'] },
  // Slides only lock the Escape key in browsers that have `navigator.keyboard`.
  { where: /^_astro\/teaching\./, names: ['.lock'] },
  // Monaco only uses these in browsers that have them.
  { where: /^_astro\/monaco-/, names: ['ClipboardItem', '.createPolicy'] },
  // Monaco's WebGPU renderer, which is off.
  {
    where: /^_astro\/monaco-/,
    names: [
      ...['.requestAdapter', '.writeBuffer', '.destroy', '.getPreferredCanvasFormat', '.createShaderModule'],
      ...['.createRenderPipeline', '.getBindGroupLayout', '.createBindGroup', '.createCommandEncoder'],
      ...['.getCurrentTexture', '.beginRenderPass', '.setPipeline', '.setVertexBuffer', '.setBindGroup'],
      ...['.setScissorRect', '.copyExternalImageToTexture'],
    ],
  },
  // Monaco's workers use these as a key and a setting, and either may be undefined.
  { where: /\.worker-/, names: ['Symbol.dispose', 'Error.stackTraceLimit'] },
];

function describeUnsupported(file: string, tooNew: TooNew): string[] {
  const allowed = harmless.flatMap(({ where, names }) => (where.test(file) ? names : []));
  return [...tooNew]
    .filter(([name]) => !allowed.includes(name))
    .map(([name, reason]) => `${file}: ${name} needs ${reason}`);
}

plainTest('the scripts use nothing that the oldest browsers lack', () => {
  plainTest.slow();
  const matching = (pattern: RegExp): Record<string, string> =>
    Object.fromEntries(
      files()
        .filter((file) => pattern.test(file))
        .map((file) => [file, read(file)]),
    );
  const inlineScript = /<script(?![^>]* (?:src=|type="application\/json"))[^>]*>([\s\S]*?)<\/script>/g;
  const inline = [...read('index.html').matchAll(inlineScript)];
  const firstScripts = JSON.parse(read(files().find((file) => file.endsWith(FIRST_RUN)) ?? ''));
  // The other scripts in `runtime` are for Node.js, and `from-file` has copies of these.
  const bundles = [
    matching(/^_astro\/(?!monaco-|.*worker).*\.js$/i),
    matching(/^(?:_astro\/(?:monaco-|.*worker)|editor\/).*\.js$/i),
    { ...matching(/^runtime\/\w+\/(?:engine-|past)/), ...firstScripts },
    matching(/^(?:pagefind\/.*|service-worker|check-release)\.js$/),
    Object.fromEntries(inline.map(([, code], index) => [`script ${index + 1} of index.html`, code])),
  ];
  const found = bundles.flatMap((bundle) => [...tooNewInBundle(bundle)]);
  expect(found.flatMap(([file, names]) => describeUnsupported(file, names))).toEqual([]);
});

plainTest('the programs use nothing that the oldest browsers lack', () => {
  const programs = globSync('{content/cells,src/compact}/**/*.ts').map(
    (file) => [file, readFileSync(file, 'utf8')] as const,
  );
  const inBrowser = programs.filter(([file, text]) => !needsNode({ [file]: text }));
  const scripts = inBrowser.map(([file, text]) => [
    file,
    transform(text, { transforms: ['typescript'] }).code,
  ]);
  const found = [...tooNewInBundle(Object.fromEntries(scripts))];
  expect(found.flatMap(([file, names]) => describeUnsupported(file, names))).toEqual([]);
});

plainTest('the style sheets use nothing that the oldest browsers lack', () => {
  const sheets = files().filter((file) => file.endsWith('.css'));
  expect(sheets).not.toEqual([]);
  expect(sheets.flatMap((file) => describeUnsupported(file, tooNewInStyles(read(file))))).toEqual([]);
});

test('an older browser shows the text, and says why programs can’t run', async ({ page }) => {
  const notice = page.getByText('this browser is too old');
  await page.addInitScript(() => {
    CSS.supports = () => false;
  });
  await page.goto('3-handoff/score/');
  await expect(notice).toBeInViewport();
  await expect(page.getByRole('heading', { level: 1 })).toBeInViewport();
  await expect(cell(page, 'steps/score.ts').locator('[data-action="run"]')).toBeHidden();
});

test.describe('on an iPhone with Safari 16.4', () => {
  test.use({ hasTouch: true, viewport: { width: 390, height: 844 } });

  test('the first tap on a glossary term shows its definition, and programs run', async ({ page }) => {
    await page.addInitScript(() => {
      Reflect.deleteProperty(Element.prototype, 'checkVisibility');
      Reflect.deleteProperty(HTMLElement.prototype, 'showPopover');
      Reflect.deleteProperty(AbortSignal, 'any');
      addEventListener(
        'click',
        (event) => Object.defineProperty(event, 'pointerType', { value: 'mouse' }),
        true,
      );
    });
    await page.goto('3-handoff/score/');
    await expect(page.getByText('this browser is too old')).toBeHidden();
    await page.locator('main a[href*="glossary/#"]').first().tap();
    await expect(page.getByRole('tooltip')).toBeInViewport({ ratio: 1 });
    await expect(page).toHaveURL(/score\/$/);
    await run(cell(page, 'steps/score.ts'));
  });
});
