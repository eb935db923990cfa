/** What a card needs to know about its picture's controls. It loads with the picture, and not with the page. */
import {
  differsOnlyInSettings,
  type Places,
  settingsIn,
  spansIn,
  withSettings,
} from '../../pictures/close-ups/settings.ts';
import type { Span } from '../editor/editor.ts';

export class CardControls {
  readonly places: Places | undefined;
  readonly #marked: Places | undefined;

  /** @param unmarked the settings that have no control on this page */
  constructor(places: Places | undefined, unmarked: readonly string[] = []) {
    this.places = places;
    this.#marked =
      places && Object.fromEntries(Object.entries(places).filter(([name]) => !unmarked.includes(name)));
  }

  spansIn(text: string, file: string | undefined): Span[] {
    return spansIn(text, file, this.#marked);
  }

  couldMake(text: string, original: string): boolean {
    return differsOnlyInSettings(text, original, this.places);
  }

  /** The old text, with those of the new one's settings that don't open another tab. */
  withQuietSettings(old: string, changed: string): string {
    const quiet = Object.fromEntries(
      Object.entries(this.places ?? {}).filter(([, { keepsTab }]) => keepsTab),
    );
    return withSettings(old, settingsIn(changed, quiet), quiet);
  }
}
