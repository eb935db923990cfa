/**
 * Shows a program over a slide, by embedding its page's projector view in an iframe. Navigating to that page
 * would end full screen.
 */
import type { VNode } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { type ForwardedKeyMessage, SLIDE_FRAME } from '../projector/slide-frame-name.ts';
import { pageUrlOf } from './address.ts';
import { SlideFrame } from './slide-frame.tsx';
import type { SlideProps } from './slide-props.ts';

export function CodeFrame(props: SlideProps & { readonly path: string }): VNode {
  const frame = useRef<HTMLIFrameElement>(null);
  useEffect(() => {
    if (!frame.current) return;
    const redispatchKey = ({ source, data }: MessageEvent<ForwardedKeyMessage>): void => {
      if (source === frame.current?.contentWindow && typeof data?.key === 'string')
        document.body.dispatchEvent(
          new KeyboardEvent('keydown', { key: data.key, bubbles: true, cancelable: true }),
        );
    };
    addEventListener('message', redispatchKey);
    return () => {
      removeEventListener('message', redispatchKey);
      // Take the keyboard focus back from the iframe.
      focus();
    };
  }, []);
  if (props.isPreview)
    return (
      <SlideFrame of={props} look="say">
        <p class="slide-lead">The projector shows the code.</p>
        <p>You can edit and run it in either window. Your changes aren’t saved.</p>
      </SlideFrame>
    );
  return (
    <iframe ref={frame} class="slide-code" name={SLIDE_FRAME} title="The code" src={pageUrlOf(props.path)} />
  );
}
