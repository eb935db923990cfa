/** Tests that a confirmation dialog appears before anything pasted is shared in a link or a handout. */
import { globSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { toYaml } from '@one-pod/simulator/api/encoding/yaml.ts';
import { fewThenSlow, scaleForSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import * as fc from 'fast-check';
import { afterAll, beforeEach, describe, expect, test, vi } from 'vitest';
import { clearShareChoices } from '../../../../src/browser/base/dom/share-choices.ts';
import * as shareDialog from '../../../../src/browser/base/dom/share-dialog.tsx';
import { examples } from '../../../../src/browser/pages/story/examples.ts';
import { decodeStoryLink, shareStory } from '../../../../src/browser/pages/story/link.ts';
import { withStarter } from '../../../../src/browser/pages/workbench/files/with-rule.ts';
import { literal } from '../../../../src/browser/pictures/close-ups/places/literal.ts';
import { buildEmbedCode } from '../../../../src/browser/pictures/close-ups/share/share-step.ts';
import { shareCardLink } from '../../../../src/browser/widgets/cell/card-link.ts';
import { shareCard } from '../../../../src/browser/widgets/cell/share-card.ts';
import { type CellSource, suggestedText } from '../../../../src/browser/widgets/cell/source.ts';
import { decodeLink } from '../../../../src/browser/widgets/permalink/link.ts';
import {
  type FileToConfirm,
  findFilesToConfirm,
  listOtherChangedFiles,
  type ShareMethod,
} from '../../../../src/explain/sharing/confirmation.ts';
import { MysteryEditor } from '../../../../src/extras/mysteries/page/own-mystery.ts';
import { defaultSetup } from '../../../../src/extras/rehearsal/core/report.ts';
import { rehearsalExamples } from '../../../../src/extras/rehearsal/page/examples.ts';
import { decodeRehearsalLink, shareRehearsal } from '../../../../src/extras/rehearsal/page/link.ts';
import { readCard } from '../../../../src/generator/programs/card-files.ts';
import { startersOf } from '../../../../src/generator/programs/starters.ts';
import { fileIn, splitFiles, withFile } from '../../../../src/runtime/card-text.ts';

const stored = new Map<string, string>();
vi.stubGlobal('localStorage', {
  getItem: (key: string) => stored.get(key) ?? null,
  setItem: (key: string, value: string) => stored.set(key, value),
  removeItem: (key: string) => stored.delete(key),
});

// Test files share their modules, so `vi.mock` would miss any that an earlier file has loaded.
const dialog = vi.spyOn(shareDialog, 'showShareDialog');
const filesInDialog = (): readonly FileToConfirm[] | undefined => dialog.mock.lastCall?.[1];

/** Clears the saved choices and the dialog's mock. By default, the mock cancels the dialog. */
function resetDialog(): void {
  dialog.mockReset().mockResolvedValue(undefined);
  stored.clear();
}
beforeEach(resetDialog);
afterAll(() => {
  dialog.mockRestore();
  vi.unstubAllGlobals();
});

const cards: CellSource[] = globSync('{steps,workbench}/*.ts', { cwd: 'content/cells' })
  .map((path) => path.replaceAll('\\', '/'))
  .map((key) => ({ ...readCard(key), starters: startersOf(key) }));

const send = (way: ShareMethod, source: CellSource, text: string): Promise<string | undefined> =>
  shareCard({ way, source, text }, async (cleared) => cleared);
const linkTo = (source: CellSource, text: string, asksAgain = false): Promise<string | undefined> =>
  shareCardLink({ source, text, asksAgain }, {}, (hash) => hash);

const PASSWORD = 'hunter2';
const object = (kind: string, rest: object): object => ({
  apiVersion: 'v1',
  kind,
  metadata: { name: 'mine' },
  ...rest,
});
const podWith = (container: object): object =>
  object('Pod', { spec: { containers: [{ name: 'a', ...container }] } });
/** Generates Kubernetes objects. Most contain a password that pattern matching wouldn't detect. */
const objects = fc.constantFrom(
  object('ConfigMap', { data: { 'redis.conf': `maxmemory 256mb\nrequirepass ${PASSWORD}\n` } }),
  object('ConfigMap', { data: { 'init.sql': `CREATE USER 'shop'@'%' IDENTIFIED BY '${PASSWORD}';` } }),
  object('Namespace', {}),
  object('Secret', { stringData: { a: PASSWORD } }),
  object('Database', { spec: { login: PASSWORD } }),
  object('List', { items: [podWith({ args: ['-p', PASSWORD] })] }),
  podWith({ env: [{ name: 'A', value: PASSWORD }] }),
);
const formats = fc.constantFrom<(value: object) => string>(
  toYaml,
  (value) => JSON.stringify(value),
  (value) => JSON.stringify(value, null, 4),
  (value) => JSON.stringify(value).replace(/"(\w+)":/g, '$1: '),
);
const pasteStyles = fc.constantFrom<(text: string) => string>(
  (text) => text,
  (text) => `\ufeff${text.replaceAll('\n', '\r\n')}`,
  (text) => text.replace(/^/gm, '      '),
  (text) => text.replace(/^/gm, '# '),
  (text) => text.replace(/^/gm, '// '),
  (text) => `$ kubectl get all -o yaml\n${text}`,
  (text) => `Try this:\n\`\`\`yaml\n${text}\n\`\`\``,
  (text) => `const mine = \`\n${text}\`;`,
  (text) => `const mine = ${JSON.stringify(text)};`,
);
const documents = fc.tuple(objects, formats).map(([value, format]) => format(value));
const pastes = fc.tuple(documents, pasteStyles).map(([text, copy]) => copy(text));

/**
 * Pastes generated text into `before`, or over it, and expects `share` to open the dialog. `share` must
 * resolve to whatever was shared.
 */
async function pasteInto(
  before: string,
  share: (text: string) => Promise<unknown>,
  pasted = pastes,
): Promise<void> {
  const lines = before.split('\n');
  const property = fc.property(pasted, fc.option(fc.nat(lines.length)), async (paste, at) => {
    resetDialog();
    expect(await share(at === null ? paste : lines.toSpliced(at, 0, paste).join('\n'))).toBeUndefined();
    expect(dialog).toHaveBeenCalledOnce();
  });
  await fc.assert(property, { seed: before.length, numRuns: scaleForSoak(12) });
}

const programs = { webhook: 'const a = 1;', plugin: 'const b = 2;' };
const story = (manifest: string, editedPrograms = {}) =>
  shareStory({ input: { command: '', manifest }, programs: editedPrograms, scene: 'send' }, programs);
const rehearsal = (manifest: string) => shareRehearsal({ manifest, setup: defaultSetup });
const mystery = readFileSync('content/pages/own-mystery.yaml', 'utf8');

describe('sharing a pasted object opens the confirmation dialog', () => {
  for (const [some, options] of fewThenSlow(cards, 5))
    test.for(some)('in each tab of $key', options, async (source) => {
      for (const name of [undefined, ...Object.keys(splitFiles(source.original).others)]) {
        const [before = '', { original }] = [fileIn(source.original, name), source];
        await pasteInto(before, (text) => linkTo(source, withFile(original, name, text)));
        await pasteInto(before, (text) => send('handout', source, withFile(original, name, text)));
      }
    });

  test('in a YAML exercise', async () => {
    const original = readFileSync('content/cells/node/soup/web.yaml', 'utf8');
    const source = { key: 'node/soup.ts', original, yaml: { name: 'web.yaml', program: '' } };
    await pasteInto(original, (text) => linkTo(source, text));
  });

  test('in the story and the rehearsal, alone or after an example', { tags: ['slow'] }, async () => {
    for (const { manifest = '' } of [...examples.map(({ input }) => input), ...rehearsalExamples])
      for (const share of [story, rehearsal])
        await pasteInto('', (text) => share(`${manifest}\n---\n${text}`), documents);
    const input = { command: 'kubectl run nginx --image nginx' };
    for (const [name, program] of Object.entries(programs))
      await pasteInto(program, (text) =>
        shareStory({ input, programs: { [name]: text }, scene: '' }, programs),
      );
  });

  test('in the mystery editor', async () => {
    const editor = new MysteryEditor(mystery);
    await editor.draft.load({ tab: '', history: async () => [], async saveRevision() {} });
    await pasteInto(mystery, (text) => {
      editor.replace(text);
      return editor.createLinkHash();
    });
  });
});

test('buildEmbedCode needs confirmation for a password in a setting, and never includes pasted files', async () => {
  const step = { title: '', page: '', embed: 'embed/' };
  const original = "const command = 'get pods';";
  const places = { command: literal('const command = ') };
  const pasted = withFile(original, 'pod.yaml', toYaml(object('Secret', { stringData: { a: PASSWORD } })));
  expect(await buildEmbedCode(step, original, pasted, places)).toContain('src="embed/"');
  expect(
    await buildEmbedCode(step, original, `const command = 'get pods --token ${PASSWORD}';`, places),
  ).toBeUndefined();
});

test('the book’s own programs and examples are shared without a dialog', async () => {
  for (const source of cards) {
    const { original, starters = [] } = source;
    const started = starters.map((starter) => withStarter(original, { original }, starter));
    for (const text of [original, suggestedText(source), ...started])
      expect(await send('handout', source, text), source.key).toBe(text);
  }
  for (const { input } of examples) await shareStory({ input, programs, scene: '' }, programs);
  for (const { manifest } of rehearsalExamples) {
    await rehearsal(manifest);
    await rehearsal(manifest.replace(/replicas: \d+/, 'replicas: 17'));
  }
  await new MysteryEditor(mystery).createLinkHash();
  expect(dialog).not.toHaveBeenCalled();
});

test('story and rehearsal links drop a Secret’s values even after the reader confirms', async () => {
  dialog.mockResolvedValue([]);
  const manifest = toYaml(object('Secret', { data: { a: PASSWORD }, stringData: { b: PASSWORD } }));
  const storyLink = await decodeStoryLink((await story(manifest))?.fragment ?? '', programs);
  expect(filesInDialog()).toMatchObject([{ objects: 1, passwords: [] }]);
  const rehearsed = await decodeRehearsalLink((await rehearsal(manifest))?.fragment ?? '');
  for (const text of [storyLink.input.manifest, rehearsed.manifest]) {
    expect(text).toContain('kind: Secret');
    expect(text).not.toContain(PASSWORD);
  }
});

describe('the share dialog for a card with objects.yaml', () => {
  const sampleYaml = toYaml(podWith({ image: 'nginx' }))
    .replace('mine', 'web')
    .trim();
  const source = { key: 'workbench/validate.ts', original: withFile('run();', 'objects.yaml', sampleYaml) };
  const withObjects = (text: string): string => withFile(source.original, 'objects.yaml', text);
  const settings = (count: number): string =>
    Array.from({ length: count }, (_, at) => `\n  a${at}: b`).join('');
  const redis = `${sampleYaml}\n---\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: s4\ndata:\n  a: requirepass ${PASSWORD}`;

  test.for([
    ['five new lines', withObjects(sampleYaml + settings(5)), undefined],
    [
      'six new lines',
      withObjects(sampleYaml + settings(6)),
      [{ name: 'objects.yaml', lines: 6, objects: 0 }],
    ],
    ['a new name', withObjects(sampleYaml.replace('web', 'shop')), undefined],
    ['an object', withObjects(redis), [{ name: 'objects.yaml', lines: 7, objects: 1, passwords: [] }]],
    ['a variable', withObjects(`${sampleYaml}\n    env:\n    - name: MODE\n      value: fast`), undefined],
    ['a token', withObjects(`${sampleYaml}\ntoken: a`), [{ passwords: [{ number: 9, text: 'token: a' }] }]],
    ['a long program', `${'use({\n  a: 1,\n  b: [2],\n});\n'.repeat(9)}${source.original}`, undefined],
    ['YAML in a program', `\`${settings(7)}\n\`;\n${source.original}`, [{ name: basename(source.key) }]],
  ] as const)('appears only if the edit may be private: %s', async ([, text, files]) => {
    await linkTo(source, text);
    if (files) expect(filesInDialog()).toMatchObject(files);
    else expect(filesInDialog()).toBeUndefined();
  });

  test('only appears for a submission if a line looks like a password', async () => {
    expect(await send('submission', source, withObjects(redis))).toBe(withObjects(redis));
    expect(await send('submission', source, withObjects(`${redis}\n  url: db://a:b@c`))).toBeUndefined();
  });

  test('appears again after a cancel, for another audience, and after the file changes', async () => {
    const text = withObjects(redis);
    await linkTo(source, text);
    dialog.mockResolvedValue([]);
    for (const same of [text, text, `// Mine\n${text}`])
      expect((await decodeLink((await linkTo(source, same)) ?? '')).code).toBe(same);
    expect(dialog).toHaveBeenCalledTimes(2);
    await send('handout', source, text);
    await linkTo(source, `${text}3`);
    expect(dialog).toHaveBeenCalledTimes(4);
    clearShareChoices();
    await linkTo(source, text);
    expect(dialog).toHaveBeenCalledTimes(5);
  });

  test('remembers an excluded file until the reader chooses again, and the link lists it as left out', async () => {
    const text = `// Mine\n${withObjects(redis)}`;
    dialog.mockResolvedValueOnce(['objects.yaml']).mockResolvedValueOnce([]);
    for (const _ of [1, 2])
      expect(await decodeLink((await linkTo(source, text)) ?? '')).toEqual({
        cell: source.key,
        code: `// Mine\n${source.original}`,
        leftOut: ['objects.yaml'],
      });
    expect(await decodeLink((await linkTo(source, text, true)) ?? '')).toEqual({
      cell: source.key,
      code: text,
    });
  });
});

test('listOtherChangedFiles names the changed files that need no confirmation', () => {
  const files = { 'a.yaml': toYaml(object('Namespace', {})), 'b.ts': '// Mine.', 'c.ts': '// The book’s.' };
  const request = { way: 'link', files, known: [files['c.ts']] } as const;
  expect(listOtherChangedFiles(request, findFilesToConfirm(request))).toEqual(['b.ts']);
});
