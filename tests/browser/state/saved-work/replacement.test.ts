/** Mixes typing, pasting, each kind of replacement, Undo, imports and reloads in two tabs that share a draft. */
import { scaleForSoak } from '@one-pod/simulator/internal/tests/soak.ts';
import { RandomStream } from '@one-pod/simulator/sim/random.ts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Draft } from '../../../../src/browser/state/saved-work/draft.ts';
import {
  changedFiles,
  filesByName,
  hashOfFile,
} from '../../../../src/browser/state/saved-work/file-edits.ts';
import { marksOf } from '../../../../src/browser/state/saved-work/file-origins.ts';
import { importRevisions } from '../../../../src/browser/state/saved-work/import-revisions.ts';
import { FROM_LINK, FROM_OUTSIDE } from '../../../../src/browser/state/saved-work/origin.ts';
import type { PageWork } from '../../../../src/browser/state/saved-work/page-work.ts';
import { type ReplacementName, withFilesFrom } from '../../../../src/browser/state/saved-work/replacement.ts';
import { mergeHistories, type Revision } from '../../../../src/browser/state/saved-work/revision.ts';
import { joinFiles, withFile } from '../../../../src/runtime/card-text.ts';

const KEY = 'steps/a.ts';
const NAMES = ['a.ts', 'b.ts', 'c.yaml'];
const BOOK = joinFiles({
  first: 'run',
  others: Object.fromEntries(NAMES.map((name) => [name, `book ${name}`])),
});
const filesOf = (text: string) => filesByName(KEY, text);

/** A browser tab, which only gets the other tab's messages when the test delivers them. */
class Tab {
  readonly draft = new Draft({ key: KEY, original: BOOK });
  readonly opened: Promise<void>;
  /** Does what the browser does just before an editor takes a paste. */
  dispatchPaste = (): void => {};
  #received: number;
  #listener: Parameters<PageWork['listen']>[0] | undefined;
  readonly #name: string;
  readonly #saved: Revision[];

  /** @param saved every revision that any tab has saved, in order */
  constructor(name: string, saved: Revision[]) {
    this.#name = name;
    this.#saved = saved;
    this.#received = saved.length;
    vi.stubGlobal('document', {
      addEventListener: (type: string, listener: () => void) => {
        if (type === 'paste') this.dispatchPaste = listener;
      },
    });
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

  get text(): string {
    return this.draft.text.value;
  }

  /** Delivers the waiting messages, and returns whether there were any. */
  receive(): boolean {
    const revisions = this.#saved.slice(this.#received);
    this.#received = this.#saved.length;
    for (const revision of revisions)
      if (revision.tab !== this.#name) this.#listener?.({ type: 'revision', revision });
    return revisions.length > 0;
  }
}

beforeEach(() => void vi.useFakeTimers({ toFake: ['Date'] }));
afterEach(() => void vi.unstubAllGlobals().useRealTimers());

const seeds = Array.from({ length: scaleForSoak(30) }, (_, index) => index + 1);

test.for(seeds.flatMap((seed) => [[seed, 'at once'] as const, [seed, 'late'] as const]))(
  'seed %i, with messages that arrive %s: no text is lost, and only the named files change',
  async ([seed, arrival]) => {
    const random = new RandomStream(seed, arrival);
    const pick = <Item>(items: readonly Item[]): Item => items[random.below(items.length)] as Item;
    const saved: Revision[] = [];
    let count = 0;
    const openTab = async (): Promise<Tab> => {
      const tab = new Tab(`tab ${++count}`, saved);
      await tab.opened;
      return tab;
    };
    const tabs = [await openTab(), await openTab()];
    const deliver = (): void => {
      while (tabs.map((tab) => tab.receive()).includes(true));
    };
    /** The texts that the reader had before a paste, a deletion, a replacement or an Undo. */
    const promised: string[] = [];
    /** What Undo has to bring back. It's only known for certain while the tabs are in step. */
    let undoable: { name: string; names: string[]; before: string } | undefined;

    function change(tab: Tab, names: readonly string[], act: () => void): string[] {
      const before = tab.text;
      act();
      const changed = changedFiles(KEY, before, tab.text);
      expect(names).toEqual(expect.arrayContaining(changed));
      return changed;
    }
    function overwrite(tab: Tab, names: readonly string[], act: () => void): string[] {
      const before = tab.text;
      const changed = change(tab, names, act);
      if (changed.length > 0) promised.push(before);
      return changed;
    }
    function replace(tab: Tab, name: ReplacementName, source: string, act?: (text: string) => void): void {
      const [before, names] = [tab.text, pick([NAMES, [pick(NAMES)]])];
      const text = withFilesFrom(KEY, before, source, names);
      const changed = overwrite(tab, names, () => (act ? act(text) : tab.draft.replace(name, text)));
      expect(tab.text).toBe(text);
      if (changed.length === 0) return;
      const isInARow = tab.draft.history.value.slice(-2).every(({ reason }) => reason === 'solution');
      undoable = isInARow ? undefined : { name, names: changed, before };
    }
    const newText = (): string =>
      NAMES.reduce((text, name) => withFile(text, name, `new text ${++count}`), BOOK);

    const actions: ((tab: Tab, file: string) => unknown)[] = [
      ...Array.from({ length: 4 }, () => (tab: Tab, file: string) => {
        const text = withFile(tab.text, file, `${filesOf(tab.text)[file]} <${++count}>`);
        change(tab, [file], () => tab.draft.write(text));
      }),
      (tab, file) =>
        overwrite(tab, [file], () => {
          tab.dispatchPaste();
          tab.draft.write(withFile(tab.text, file, `pasted ${++count}`));
        }),
      (tab, file) =>
        (filesOf(tab.text)[file] ?? '').length > 20 &&
        overwrite(tab, [file], () => tab.draft.write(withFile(tab.text, file, `${++count}`))),
      (tab) => replace(tab, 'reset', BOOK),
      (tab) => replace(tab, 'restore', pick(tab.draft.history.value)?.text ?? BOOK),
      (tab) => replace(tab, pick(['repairs', 'solution', 'starter', 'update'] as const), newText()),
      (tab) => {
        const name = pick(['handout', 'new file'] as const);
        replace(tab, name, newText(), (text) => tab.draft.replace(name, text, FROM_OUTSIDE));
        expect(tab.draft.origin.value.waitsForRun).toBe(true);
      },
      (tab) =>
        replace(tab, 'link', newText(), (text) => {
          tab.draft.show(text, FROM_LINK);
          tab.draft.saveShown();
        }),
      ...Array.from({ length: 2 }, () => (tab: Tab) => {
        const { name, files = [] } = tab.draft.replacement ?? {};
        const expected = undoable && withFilesFrom(KEY, tab.text, undoable.before, undoable.names);
        const isKnown = arrival === 'at once' && expected !== undefined;
        if (isKnown && expected !== tab.text) expect(name).toBe(undoable?.name);
        const changed = overwrite(tab, files, () => tab.draft.undo());
        if (isKnown) expect(tab.text).toBe(expected);
        if (changed.length > 0) undoable = undefined;
      }),
      async (tab, file) => {
        deliver();
        const before = tab.text;
        const at = Date.now() - random.below(60_000);
        const text = withFile(BOOK, file, `imported ${++count}`);
        const theirs: Revision = {
          cell: KEY,
          text,
          at,
          began: at,
          tab: `file ${count}`,
          reason: 'typed',
          ...marksOf(FROM_OUTSIDE),
        };
        const hashes = Object.values(filesOf(BOOK)).map((content) => hashOfFile(content));
        saved.push(...importRevisions(mergeHistories([], saved), [theirs], hashes).revisions);
        // The page "Your work" does the import, and the other tabs then load the history again.
        tabs.splice(0, 2, await openTab(), await openTab());
        expect([file]).toEqual(expect.arrayContaining(changedFiles(KEY, before, tabs[0]?.text ?? '')));
      },
      async (tab) => {
        deliver();
        const { text, draft } = tab;
        const again = await openTab();
        tabs[tabs.indexOf(tab)] = again;
        expect([again.text, again.draft.replacement]).toEqual([text, draft.replacement]);
      },
    ];
    for (let turn = 0; turn < 40; turn++) {
      vi.advanceTimersByTime(pick([5, 200, 3_000]));
      await pick(actions)(pick(tabs), pick(NAMES));
      if (arrival === 'at once' || random.below(3) === 0) deliver();
    }

    deliver();
    const last = await openTab();
    expect(tabs.map(({ text }) => text)).toEqual([last.text, last.text]);
    const history = [BOOK, ...last.draft.history.value.map(({ text }) => text)];
    for (const text of promised) {
      if (arrival === 'at once') expect(history).toContain(text);
      // A tab that hasn't heard of a replacement goes on typing in its revision, so a file may have grown.
      for (const [name, content] of Object.entries(filesOf(text)))
        expect(history.some((each) => filesOf(each)[name]?.startsWith(content))).toBe(true);
    }
  },
);
