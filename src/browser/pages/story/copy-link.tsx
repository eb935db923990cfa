/** The button that copies a link to this story and scene, and says what's in the link. */
import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { copyText } from '../../base/dom/copy-text.ts';
import { loadForAction } from '../../base/loading/load.ts';
import type { PageProps } from './page.ts';

interface CopyStatus {
  readonly message: string;
  /** The link's URL. It's only set if copying failed, so that the reader can copy it by hand. */
  readonly address?: string;
}

export function CopyLink({ page: { storyStore } }: PageProps): ComponentChildren {
  const [status, setStatus] = useState<CopyStatus | undefined>(undefined);
  const [premise, scene] = [storyStore.shownPremise.value, storyStore.scene.value];
  useEffect(() => setStatus(undefined), [premise, scene]);
  const makeLink = async () => {
    const links = await loadForAction('the code that makes links', () => import('./link.ts'));
    const encoded = await links?.shareStory({ ...premise, scene }, storyStore.originals);
    if (!links || !encoded) throw new Error('Nothing was copied.');
    return {
      address: location.href.replace(/#.*|$/, encoded.fragment),
      contents: links.describeLinkContents(premise, storyStore.originals, encoded.hadSecrets),
    };
  };
  const copy = async (): Promise<CopyStatus> => {
    const link = makeLink();
    const isCopied = await copyText(link.then(({ address }) => address));
    const { address, contents } = await link;
    return isCopied
      ? { message: `Link copied. ${contents}` }
      : { message: `Copy this link. ${contents}`, address };
  };
  return (
    <span class="copy-link">
      <button
        type="button"
        onClick={() => copy().then(setStatus, ({ message }: Error) => setStatus({ message }))}
      >
        Copy link
      </button>
      <span aria-live="polite" aria-atomic="true">
        {status?.message}
        {status?.address && (
          <input
            readOnly
            aria-label="Link"
            value={status.address}
            onFocus={({ currentTarget }) => currentTarget.select()}
          />
        )}
      </span>
    </span>
  );
}
