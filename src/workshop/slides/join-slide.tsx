/** The slide for joining: the book's URL, its QR code, and the head count. It can be shown again for latecomers. */
import type { VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { useLazyModule } from '../../browser/base/loading/use-lazy-module.ts';
import { buildScript } from '../../browser/pictures/world/story/frame.ts';
import { site } from '../../explain/site.ts';
import { audienceUrlOf, formatShortUrl } from './address.ts';
import { loadStory } from './built-pictures.ts';
import { QrCode } from './qr-code.tsx';
import { SceneWorld } from './scene-slide.tsx';
import { Paragraphs, SlideFrame, Title } from './slide-frame.tsx';
import type { SlideProps } from './slide-props.ts';

export function JoinSlide(props: SlideProps): VNode {
  const { agendaTitle, joinLine, room } = props;
  const address = audienceUrlOf(props);
  const story = useLazyModule('the picture', loadStory);
  const script = useMemo(() => story && buildScript(story), [story]);
  const status = room && (
    <p>
      <b>{room.joined}</b> {room.joined === 1 ? 'has' : 'have'} joined
    </p>
  );
  return (
    <SlideFrame of={props} look="join" status={status}>
      <header>
        <Title text={site.name} />
        <Paragraphs class="slide-topic" text={agendaTitle} />
        {address && <QrCode address={address} />}
      </header>
      <div class="slide-map">{script && <SceneWorld script={script} scene="title" />}</div>
      <div class="slide-way-in">
        {joinLine && <Paragraphs text={joinLine} />}
        {address ? (
          <p class="slide-address" translate={false} style={{ '--letters': formatShortUrl(address).length }}>
            {formatShortUrl(address)}
          </p>
        ) : (
          <p class="slide-lead">Open your copy of the book.</p>
        )}
      </div>
    </SlideFrame>
  );
}
