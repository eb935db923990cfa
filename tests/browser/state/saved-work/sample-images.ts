import { type SavedImage, toDataUrl } from '../../../../src/browser/state/saved-work/image-data.ts';

/** Returns a saved image whose bytes are `content`. A browser couldn't show it. */
export const pngNamed = (name: string, content = name): SavedImage => ({
  name,
  url: toDataUrl('image/png', new TextEncoder().encode(content)),
  width: 4,
  height: 3,
});
