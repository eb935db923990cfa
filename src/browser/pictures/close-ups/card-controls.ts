/**
 * Tells a card which values in its code are edited by the picture's controls, such as sliders. This module is
 * lazy-loaded with the picture.
 */

import type { LineSpan } from '../../base/code/spans.ts';
import {
  differsOnlyInSettings,
  findSettingSpans,
  type Places,
  readSettings,
  withSettings,
} from './settings.ts';

export class CardControls {
  readonly places: Places;
  readonly #marked: Places;

  /** @param unmarked the settings not to highlight in the code, because they have no control on this page */
  constructor(places: Places, unmarked: readonly string[] = []) {
    this.places = places;
    this.#marked = Object.fromEntries(Object.entries(places).filter(([name]) => !unmarked.includes(name)));
  }

  spansIn(text: string, file: string | undefined): LineSpan[] {
    return findSettingSpans(text, file, this.#marked);
  }

  /** Whether the controls alone could turn `original` into `text`. */
  canProduce(text: string, original: string): boolean {
    return differsOnlyInSettings(text, original, this.places);
  }

  /**
   * Copies the `keepsTab` settings from `changed` into `old`, so that they don't count as a change that opens
   * another tab.
   */
  withQuietSettings(old: string, changed: string): string {
    const quiet = Object.fromEntries(Object.entries(this.places).filter(([, { keepsTab }]) => keepsTab));
    return withSettings(old, readSettings(changed, quiet), quiet);
  }
}
