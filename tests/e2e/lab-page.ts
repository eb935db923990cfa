/** A page object for the Lab, which has an editor and a shell in a WebContainer. */
import { expect, type Locator, type Page } from '@playwright/test';

export const oneNodeProgram = `import { Cluster } from '#engine';
new Cluster({ nodes: [{ name: 'alone' }] });
`;

export class LabPage {
  readonly page: Page;
  readonly status: Locator;
  readonly log: Locator;
  readonly terminal: Locator;
  readonly keyboard: Locator;
  #clears = 0;

  constructor(page: Page) {
    this.page = page;
    this.status = page.locator('one-pod-lab [data-part="status"]');
    this.log = page.locator('one-pod-lab [data-part="log"]');
    this.terminal = page.locator('one-pod-lab .xterm-rows');
    this.keyboard = page.getByRole('textbox', { name: /^Terminal/ });
  }

  /** Opens the page and starts the Lab; resolves when its API server listens. */
  async start(address: string): Promise<void> {
    await this.page.goto(address);
    await this.page.getByRole('button', { name: 'Start the Lab' }).click();
    await this.waitForApiServer('cluster.ts');
    await this.terminal.waitFor();
  }

  async waitForApiServer(file: string): Promise<void> {
    await this.status
      .filter({ hasText: `${file} is running. Its API server is at` })
      .waitFor({ timeout: 60_000 });
  }

  /** Locates the terminal line that consists of exactly this text. */
  line(text: string): Locator {
    return this.page
      .locator('one-pod-lab .xterm-rows > div')
      .filter({ hasText: new RegExp(`^${text}\\s*$`) });
  }

  /** Pastes a line and presses Enter. Typing it would take a round trip to the shell for each key. */
  async type(line: string): Promise<void> {
    // xterm doesn't draw while it's off the screen.
    await this.terminal.scrollIntoViewIfNeeded();
    await this.keyboard.focus();
    await this.keyboard.evaluate((field, text) => {
      const clipboardData = new DataTransfer();
      clipboardData.setData('text/plain', text);
      field.dispatchEvent(new ClipboardEvent('paste', { clipboardData }));
    }, line);
    await this.page.keyboard.press('Enter');
  }

  /** Clears the terminal and waits for a new prompt. A unique marker tells it apart from earlier prompts. */
  async clear(): Promise<void> {
    const mark = `cleared ${++this.#clears}`;
    await this.type(`printf '\\033c${mark}\\n'`);
    await expect(this.terminal).toHaveText(`${mark}❯`);
  }

  /** Opens a program's file and replaces its text. */
  async rewrite(file: string, text: string): Promise<void> {
    await this.page.getByRole('button', { name: file, exact: true }).click();
    await this.page.getByRole('textbox', { name: `Editor for ${file}` }).focus();
    await this.page.keyboard.press('ControlOrMeta+A');
    await this.page.keyboard.insertText(text);
  }

  run(file: string): Promise<void> {
    return this.page.getByRole('button', { name: `Run ${file}`, exact: true }).click();
  }
}
