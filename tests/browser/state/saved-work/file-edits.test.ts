/** Tests a shared draft in two browser tabs, whose messages only arrive when a test delivers them. */
import * as fc from 'fast-check';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Draft } from '../../../../src/browser/state/saved-work/draft.ts';
import { FROM_OUTSIDE, OWN } from '../../../../src/browser/state/saved-work/origin.ts';
import type { PageWork } from '../../../../src/browser/state/saved-work/page-work.ts';
import { mergeHistories, type Revision } from '../../../../src/browser/state/saved-work/revision.ts';
import { fileIn, joinFiles, withFile } from '../../../../src/runtime/card-text.ts';

const files = (a: string, b: string): string => joinFiles({ first: '', others: { 'a.ts': a, 'b.ts': b } });

class Tab {
  readonly draft = new Draft({ key: 'cluster/run.ts', original: files('', ''), isShared: true });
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

  /** Types at the end of the file that's named after this tab. */
  type(key: string): void {
    vi.advanceTimersByTime(2);
    const [text, file] = [this.draft.text.value, `${this.#name}.ts`];
    this.draft.write(withFile(text, file, fileIn(text, file) + key), 'typed');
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
  a.draft.write(files('theirs', ''), 'restored', FROM_OUTSIDE);
  b.type('b');
  const { draft } = (await openTabs(saved)).a;
  expect([draft.text.value, draft.origin.value.waitsForRun]).toEqual([files('theirs', 'b'), true]);
});

test.each(['reset', 'restored'] as const)('a file stays removed after the change “%s”', async (reason) => {
  const { a, b } = await openTabs();
  a.draft.write(withFile(files('', ''), 'commands.yaml', '- get pods'), 'typed');
  b.receive();
  a.draft.write(files('', ''), reason);
  if (reason === 'reset') b.receive();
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
