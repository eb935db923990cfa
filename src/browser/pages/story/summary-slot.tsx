/** Loads summary.tsx once a reader has a manifest of their own. */
import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { exampleOf } from './examples.ts';
import type { PageProps } from './page.ts';

export function SummarySlot({ page }: PageProps): ComponentChildren {
  const [loaded, setLoaded] = useState<typeof import('./summary.tsx') | 'failed'>();
  const { input } = page.storyStore.pending.value ?? page.storyStore.premise.value;
  const isNeeded = input.manifest !== undefined && !exampleOf(input);
  useEffect(() => {
    if (isNeeded) import('./summary.tsx').then(setLoaded, () => setLoaded('failed'));
  }, [isNeeded]);
  if (loaded === 'failed')
    return isNeeded && <p>Couldn’t load the summary. Check your connection and reload.</p>;
  return loaded && <loaded.ManifestSummary page={page} />;
}
