import { type Attributes, type ComponentType, h } from 'preact';
import { renderToString } from 'preact-render-to-string';

/** Renders a Preact component to HTML, for Astro's `set:html`. */
export const renderHtml = <Props extends object>(
  component: ComponentType<Props>,
  props: NoInfer<Props>,
): string => renderToString(h(component, props as Props & Attributes));
