/**
 * Shows a program over a slide, by embedding its page's projector view in an iframe. Navigating to that page
 * would end full screen.
 */
import type { VNode } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Slide } from '../agenda/slides.ts';
import { type FrameMessage, postAcrossFrame, SLIDE_FRAME } from '../projector/frame-messages.ts';
import { pageUrlOf } from './address.ts';
import { reloadAfterOutage } from './reload-after-outage.ts';
import { SlideFrame } from './slide-frame.tsx';
import type { SlideProps } from './slide-props.ts';

export function CodeFrame(props: SlideProps & { readonly path: string }): VNode {
  const frame = useRef<HTMLIFrameElement>(null);
  const [isReady, setIsReady] = useState(false);
  const functionName = functionNameOf(props.slide);
  useLayoutEffect(() => {
    if (!frame.current?.contentWindow) return;
    reloadAfterOutage(frame.current.contentWindow, frame.current.src);
    const handleMessage = ({ source, data }: MessageEvent<FrameMessage>): void => {
      if (source !== frame.current?.contentWindow) return;
      if (data.type === 'ready') return setIsReady(true);
      const dialog = frame.current.closest('dialog');
      // The browser only closes a dialog on an Escape in the dialog's own document.
      if (data.key === 'Escape' && dialog) return dialog.close();
      // The dialog is for typing, so a letter or an arrow key that misses the editor isn't a shortcut there.
      const isShortcut = dialog ? data.key.startsWith('Page') : !data.isInEditor;
      if (isShortcut)
        document.body.dispatchEvent(
          new KeyboardEvent('keydown', { key: data.key, bubbles: true, cancelable: true }),
        );
    };
    addEventListener('message', handleMessage);
    return () => {
      removeEventListener('message', handleMessage);
      // Take the keyboard focus back from the iframe.
      focus();
    };
  }, []);
  useLayoutEffect(() => {
    const page = frame.current?.contentWindow;
    if (isReady && page && functionName) postAcrossFrame(page, { functionName });
  }, [isReady, functionName]);
  if (props.isPreview)
    return (
      <SlideFrame of={props} look="say">
        <p class="slide-lead">The projector shows the code.</p>
        <p>You can edit and run it in either window. Your changes last until you start over.</p>
      </SlideFrame>
    );
  return (
    <iframe
      ref={frame}
      class="slide-code"
      name={SLIDE_FRAME}
      title="The code"
      src={pageUrlOf(props.path)}
      data-loading={!isReady || undefined}
    />
  );
}

/** Returns the function of a chapter that a slide is about. A passage that quotes no code gets the last one. */
function functionNameOf(slide: Slide): string | undefined {
  if (slide.kind === 'passage') return slide.passage.functionName ?? slide.chapter.functions.at(-1)?.name;
  if (slide.kind === 'card') return slide.shown.name;
  return slide.kind === 'task' ? slide.task.functionName : undefined;
}
