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

  constructor(places: Places | undefined) {
    this.places = places;
  }

  spansIn(text: string, file: string | undefined): Span[] {
    return spansIn(text, file, this.places);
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
