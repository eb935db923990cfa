/**
 * The minimal page interface that the sandbox's tests need: opening a URL and running functions. Playwright's
 * `Page` satisfies it. The installed Firefox and WebKitGTK implement it over WebDriver.
 */
export interface DrivenPage {
  goto(url: string): Promise<unknown>;
  /** Runs a function in the page and returns its awaited result. Argument and result must be plain JSON. */
  evaluate<Argument, Result>(
    work: (argument: Argument) => Result | Promise<Result>,
    argument: Argument,
  ): Promise<Result>;
}

/** A page with real input events. */
export interface InteractivePage extends DrivenPage {
  readonly mouse: {
    click(x: number, y: number): Promise<unknown>;
    dblclick(x: number, y: number): Promise<unknown>;
  };
  /** Types text. A line break in the text presses Enter. */
  readonly keyboard: { type(text: string): Promise<unknown> };
}

export interface DrivenBrowser {
  /** The name and version that the browser reports. */
  readonly version: string;
  newPage(): Promise<InteractivePage>;
  close(): Promise<void>;
}
