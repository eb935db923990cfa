/** Loads summary.tsx once a reader has a manifest of their own. */
import type { ComponentChildren } from 'preact';
import { useLazyModule } from '../../base/loading/use-lazy-module.ts';
import { exampleOf } from './examples.ts';
import type { PageProps } from './page.ts';

export function SummarySlot({ page }: PageProps): ComponentChildren {
  const { input } = page.storyStore.pending.value ?? page.storyStore.premise.value;
  const isNeeded = input.manifest !== undefined && !exampleOf(input);
  const loaded = useLazyModule('the summary', () => import('./summary.tsx'), isNeeded);
  return loaded && <loaded.ManifestSummary page={page} />;
}
