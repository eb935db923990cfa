/** The button that copies a link to this story and scene, and says what's in the link. */
import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { copyText } from '../../base/dom/copy-text.ts';
import type { PageProps } from './page.ts';

interface Said {
  readonly words: string;
  /** The address, if the reader has to copy it by hand. */
  readonly address?: string;
}

export function CopyLink({ page: { telling } }: PageProps): ComponentChildren {
  const [said, setSaid] = useState<Said | undefined>(undefined);
  const [premise, scene] = [telling.shownPremise.value, telling.scene.value];
  useEffect(() => setSaid(undefined), [premise, scene]);
  const makeLink = async () => {
    const { sendStory, contentsOf } = await import('./link.ts');
    const made = await sendStory({ ...premise, scene }, telling.originals);
    if (!made) throw new Error('Nothing was copied.');
    return {
      address: location.href.replace(/#.*|$/, made.fragment),
      contents: contentsOf(premise, telling.originals, made.hadSecrets),
    };
  };
  const copy = async (): Promise<Said> => {
    const link = makeLink();
    const isCopied = await copyText(link.then(({ address }) => address));
    const { address, contents } = await link;
    return isCopied
      ? { words: `Link copied. ${contents}` }
      : { words: `Copy this link. ${contents}`, address };
  };
  return (
    <span class="copy-link">
      <button
        type="button"
        onClick={() => copy().then(setSaid, ({ message }: Error) => setSaid({ words: message }))}
      >
        Copy link
      </button>
      <output>
        {said?.words}
        {said?.address && (
          <input
            readOnly
            aria-label="Link"
            value={said.address}
            onFocus={({ currentTarget }) => currentTarget.select()}
          />
        )}
      </output>
    </span>
  );
}
