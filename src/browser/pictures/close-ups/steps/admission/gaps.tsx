/** Shows the requests that get around the reader's rule, each with its command and its fix. */
import { type ComponentChildren, createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { EventData } from '#engine';
import { TextWithCode } from '../../../../base/code/text-with-code.tsx';

export type GapSearch = EventData['trial.searched'];

/** The search's result or status. It's undefined outside a workbench, or if there's nothing to search. */
export type GapState = GapSearch | 'running' | 'failed' | undefined;

export const GapsContext = createContext<GapState>(undefined);

export const gapRequestNames: Readonly<Record<GapSearch['gaps'][number]['request'], string>> = {
  update: 'an update',
  resize: 'a resize',
  ephemeralcontainers: 'an ephemeral container',
};

export function GapList(): ComponentChildren {
  const search = useContext(GapsContext);
  if (typeof search !== 'object') return null;
  return search.gaps.map(({ rule, request, pod, command, fix }) => {
    const condition = request === 'resize' ? ', if its node has room' : '';
    const effect = `The Pod \`${pod}\` is allowed. This command gives it a value that you reject in a new Pod${condition}:`;
    return (
      <details key={`${rule} ${request}`} class="request-gap">
        <summary>{`Get around ${rule} with ${gapRequestNames[request]}`}</summary>
        {[[effect, command] as const, ...fix].map(([text, code]) => (
          <p key={text}>
            <TextWithCode of={text} />
            {code && (
              <code class="request-code" translate={false}>
                {code}
              </code>
            )}
          </p>
        ))}
      </details>
    );
  });
}
