/** Performs a reader's actions in browsers that Playwright doesn't drive. Each waits for its element. */
import { expect } from '@playwright/test';
import type { InteractivePage } from './driven-page.ts';

export class Reader {
  readonly #page: InteractivePage;

  constructor(page: InteractivePage) {
    this.#page = page;
  }

  textOf(selector: string): Promise<string> {
    return this.#page.evaluate(
      (wanted) => [...document.querySelectorAll(wanted)].map(({ textContent }) => textContent).join('\n'),
      selector,
    );
  }

  async expectText(selector: string, text: string | RegExp = /\S/): Promise<void> {
    await expect.poll(() => this.textOf(selector), { message: selector, timeout: 90_000 }).toMatch(text);
  }

  /** Presses the button with this text or label. It doesn't use the mouse, because the story's buttons move. */
  async press(name: string): Promise<void> {
    const press = (wanted: string): boolean => {
      const button = [...document.querySelectorAll<HTMLElement>('button:enabled')].find(
        (each) => each.checkVisibility() && (each.ariaLabel ?? each.textContent).trim().startsWith(wanted),
      );
      button?.click();
      return button !== undefined;
    };
    await expect.poll(() => this.#page.evaluate(press, name), `the button “${name}”`).toBe(true);
  }

  async paste(selector: string, text: string): Promise<void> {
    const paste = ([wanted = '', pasted]: string[]): boolean => {
      const field = document.querySelector<HTMLElement>(wanted);
      field?.focus();
      return field === document.activeElement && document.execCommand('insertText', false, pasted);
    };
    await expect.poll(() => this.#page.evaluate(paste, [selector, text]), selector).toBe(true);
  }

  async runCommand(line: string): Promise<void> {
    await this.paste('textarea[name="line"]', line);
    await this.#page.keyboard.type('\n');
  }

  /** Scrolls to the text `anchor` in a step's static code listing, and returns a point in its last word. */
  async #pointAt(anchor: string): Promise<{ x: number; y: number } | null> {
    const endOfAnchor = (wanted: string): { x: number; y: number } | null => {
      const lines = document.querySelectorAll('one-pod-cell[data-file^="steps/"] .code:has(textarea) .line');
      const line = [...lines].find((each) => each.textContent.includes(wanted));
      if (!line) return null;
      line.scrollIntoView({ block: 'center', behavior: 'instant' });
      const [range, walker] = [document.createRange(), document.createTreeWalker(line, NodeFilter.SHOW_TEXT)];
      let offset = line.textContent.indexOf(wanted) + wanted.length - 2;
      while (walker.nextNode() && offset >= (walker.currentNode as Text).length)
        offset -= (walker.currentNode as Text).length;
      range.setStart(walker.currentNode, offset);
      range.setEnd(walker.currentNode, offset + 1);
      const { left, top, height } = range.getBoundingClientRect();
      return { x: Math.floor(left), y: Math.floor(top + height / 2) };
    };
    await expect.poll(() => this.#page.evaluate(endOfAnchor, anchor), anchor).not.toBeNull();
    return this.#page.evaluate(endOfAnchor, anchor);
  }

  /** Clicks the last word of `anchor` in a step's static code listing, without hovering first. */
  async click(anchor: string): Promise<void> {
    const end = await this.#pointAt(anchor);
    if (end) await this.#page.mouse.click(end.x, end.y);
  }

  /**
   * Double-clicks the last word of `anchor` in a step's program, before its editor has loaded. Returns false
   * if the page received two single clicks.
   */
  async doubleClick(anchor: string): Promise<boolean> {
    const end = await this.#pointAt(anchor);
    const countClicks = (): void =>
      addEventListener('mousedown', ({ detail }) => (document.body.dataset['clicks'] = `${detail}`), true);
    await this.#page.evaluate(countClicks, undefined);
    if (end) await this.#page.mouse.dblclick(end.x, end.y);
    return this.#page.evaluate(() => document.body.dataset['clicks'] === '2', undefined);
  }

  /** Clicks at the end of the line that has `anchor` in a step's program, and types there. */
  async typeAfter(anchor: string, text: string): Promise<void> {
    const endOfLine = (wanted: string): { x: number; y: number } | null => {
      const lines = document.querySelectorAll('one-pod-cell[data-file^="steps/"] :is(.line, .cm-line)');
      const line = [...lines].find((each) => each.checkVisibility() && each.textContent.includes(wanted));
      line?.scrollIntoView({ block: 'center', behavior: 'instant' });
      const box = line?.getBoundingClientRect();
      return box ? { x: Math.floor(box.right - 4), y: Math.floor(box.bottom - 8) } : null;
    };
    const caretLine = (): string => {
      const caret = getSelection()?.focusNode ?? null;
      const lines = document.querySelectorAll('.cm-content:focus .cm-line');
      // After a highlighted bracket, the caret's node may be the line itself, and not a text in it.
      return [...lines].find((line) => line.contains(caret))?.textContent ?? '';
    };
    // The first click loads the editor.
    await expect(async () => {
      const end = await this.#page.evaluate(endOfLine, anchor);
      const hasEditor = (await this.textOf('.cm-line')) !== '';
      if (end) await this.#page.mouse.click(end.x, end.y);
      expect(hasEditor).toBe(true);
      expect(await this.#page.evaluate(caretLine, undefined)).toContain(anchor);
    }).toPass({ intervals: [1_000], timeout: 60_000 });
    await this.#page.keyboard.type(text);
  }
}
