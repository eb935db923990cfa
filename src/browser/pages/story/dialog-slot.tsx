/** Loads dialogs.tsx when the reader first opens a dialog. */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useState } from 'preact/hooks';
import type { PageProps, StoryPage } from './page.ts';

type Dialogs = typeof import('./dialogs.tsx');

export const loadDialogs = ({ dialog, telling }: StoryPage): Promise<Dialogs | undefined> =>
  import('./dialogs.tsx').catch(() => {
    dialog.value = undefined;
    telling.problem.value = { message: "Couldn't open that. Check your connection and reload." };
    return undefined;
  });

export function DialogSlot({ page }: PageProps): ComponentChildren {
  const [loaded, setLoaded] = useState<Dialogs>();
  const isOpen = page.dialog.value !== undefined;
  useLayoutEffect(() => {
    if (isOpen) void loadDialogs(page).then(setLoaded);
  }, [isOpen]);
  return loaded && <loaded.Dialogs page={page} />;
}
