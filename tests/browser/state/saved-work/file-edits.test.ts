/** Tests a draft in two browser tabs, whose messages only arrive when a test delivers them. */
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Draft } from '../../../../src/browser/state/saved-work/draft.ts';
import { FROM_OUTSIDE, OWN } from '../../../../src/browser/state/saved-work/origin.ts';
import type { PageWork } from '../../../../src/browser/state/saved-work/page-work.ts';
import { mergeHistories, type Revision } from '../../../../src/browser/state/saved-work/revision.ts';
import { fileIn, joinFiles, withFile } from '../../../../src/runtime/card-text.ts';

const files = (a: string, b: string): string => joinFiles({ first: '', others: { 'a.ts': a, 'b.ts': b } });

class Tab {
  readonly draft = new Draft({ key: 'first-day/intranet.ts', original: files('', '') });
  readonly opened: Promise<void>;
  readonly #name: string;
  readonly #saved: Revision[];
  #received: number;
  #listener: Parameters<PageWork['listen']>[0] | undefined;

  /** @param saved every revision that any tab has saved, in order */
  constructor(name: string, saved: Revision[]) {
    this.#name = name;
    this.#saved = saved;
    this.#received = saved.length;
    const work: Partial<PageWork> = {
      tab: name,
      history: async () => mergeHistories([], saved),
      saveRevision: async (revision) => void saved.push(revision),
      listen: (listener) => {
        this.#listener = listener;
        return () => {};
      },
    };
    this.opened = this.draft.open(work as PageWork);
  }

  /** Types at the end of a file. The default is the one that's named after this tab. */
  type(key: string, file = `${this.#name}.ts`): void {
    vi.advanceTimersByTime(2);
    const text = this.draft.text.value;
    this.draft.write(withFile(text, file, fileIn(text, file) + key));
  }

  /** Delivers the next message, and returns whether there was one. */
  receive(): boolean {
    const revision = this.#saved[this.#received];
    if (!revision) return false;
    this.#received++;
    if (revision.tab !== this.#name) this.#listener?.({ type: 'revision', revision });
    return true;
  }
}

async function openTabs(saved: Revision[] = []): Promise<{ a: Tab; b: Tab }> {
  const [a, b] = [new Tab('a', saved), new Tab('b', saved)];
  await Promise.all([a.opened, b.opened]);
  return { a, b };
}

beforeEach(() => {
  vi.stubGlobal('document', { addEventListener() {} });
  vi.useFakeTimers({ toFake: ['Date'] });
});
afterEach(() => void vi.unstubAllGlobals().useRealTimers());

test('two tabs lose no keystroke, however late their messages arrive', () => {
  const steps = fc.array(fc.tuple(fc.constantFrom('a', 'b'), fc.boolean()), { minLength: 20 });
  const property = fc.property(steps, async (all) => {
    const tabs = await openTabs();
    const typed = { a: '', b: '' };
    for (const [name, types] of all) {
      if (types) {
        tabs[name].type(name);
        typed[name] += name;
      } else tabs[name].receive();
      expect(fileIn(tabs[name].draft.text.value, `${name}.ts`)).toBe(typed[name]);
    }
    while (tabs.a.receive() || tabs.b.receive());
    for (const { draft } of [tabs.a, tabs.b])
      expect([draft.text.value, draft.origin.value]).toEqual([files(typed.a, typed.b), OWN]);
  });
  return fc.assert(property, { seed: 1 });
});

test('the next visit combines the edits of tabs that never heard of each other, with their origin', async () => {
  const saved: Revision[] = [];
  const { a, b } = await openTabs(saved);
  a.draft.replace('handout', files('theirs', ''), FROM_OUTSIDE);
  b.type('b');
  const { draft } = (await openTabs(saved)).a;
  expect([draft.text.value, draft.origin.value.waitsForRun]).toEqual([files('theirs', 'b'), true]);
});

test.each(['reset', 'restore'] as const)('a file stays removed after the change “%s”', async (name) => {
  const { a, b } = await openTabs();
  a.draft.write(withFile(files('', ''), 'commands.yaml', '- get pods'));
  b.receive();
  a.draft.replace(name, files('', ''));
  if (name === 'reset') b.receive();
  b.type('b');
  while (a.receive());
  expect(a.draft.text.value).toBe(files('', 'b'));
});

test('a tab shows an edit that arrives while its draft is loading', async () => {
  const saved: Revision[] = [];
  const { a } = await openTabs(saved);
  const late = new Tab('b', saved);
  a.type('a');
  late.receive();
  await late.opened;
  await expect.poll(() => late.draft.text.value).toBe(files('a', ''));
});

test('if two tabs change one file at once, both end up with the same text, and the other is kept', () => {
  const steps = fc.array(fc.tuple(fc.constantFrom('a', 'b'), fc.boolean()), { minLength: 10 });
  const property = fc.property(steps, async (all) => {
    const saved: Revision[] = [];
    const tabs = await openTabs(saved);
    const keys = all.flatMap(([name, types], index) => {
      if (types) tabs[name].type(`<${index}>`, 'a.ts');
      else tabs[name].receive();
      return types ? `<${index}>` : [];
    });
    while (tabs.a.receive() || tabs.b.receive());
    const { draft } = (await openTabs(saved)).a;
    expect([tabs.a.draft.text.value, tabs.b.draft.text.value]).toEqual([draft.text.value, draft.text.value]);
    for (const key of keys) expect(draft.history.value.map(({ text }) => text).join()).toContain(key);
    const isComplete = keys.every((key) => draft.text.value.includes(key));
    if (!isComplete)
      expect([...tabs.a.draft.conflicts.value, ...tabs.b.draft.conflicts.value]).not.toEqual([]);
  });
  return fc.assert(property, { seed: 1, numRuns: 300 });
});

test('tabs that take turns in one file have no conflict', async () => {
  const { a, b } = await openTabs();
  for (const tab of [a, b, a, b]) {
    tab.type('x', 'a.ts');
    while (a.receive() || b.receive());
  }
  expect([a.draft.text.value, a.draft.conflicts.value, b.draft.conflicts.value]).toEqual([
    files('xxxx', ''),
    [],
    [],
  ]);
});

test('a Reset in a tab that has missed an edit doesn’t remove that edit', async () => {
  const { a, b } = await openTabs();
  a.type('a');
  b.type('b', 'a.ts');
  b.draft.replace('reset', files('', ''));
  while (a.receive() || b.receive());
  expect([a.draft.text.value, b.draft.text.value]).toEqual([files('a', ''), files('a', '')]);
});
