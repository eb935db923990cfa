import result from './smoke-result.json' with { type: 'json' };

export function noteFor(outcome: string): string {
  if (outcome === 'passed') return '';
  return outcome === 'failed'
    ? 'Our last test on the real service failed.'
    : 'We haven’t tried this on the real service yet.';
}

/** The book's warning about WebContainers. It stays until `npm run smoke:webcontainer` has passed. */
export const untriedNote: string = noteFor(result.outcome);
