import { renderToString } from 'preact-render-to-string';
import type { Story } from '../../../../explain/story/story.ts';
import tokens from '../../../base/styles/tokens.css?raw';
import { withPlainColors } from '../../shapes/plain-colors.ts';
import tones from '../../shapes/tones.css?raw';
import { POSTER_HEIGHT, Poster } from './poster.tsx';

/**
 * Renders the story's poster as a standalone SVG file in light colors. It needs the fonts, but no style
 * sheet.
 */
export const posterSvg = (story: Story, address?: string, height = POSTER_HEIGHT): string =>
  withPlainColors(
    renderToString(<Poster story={story} address={address} height={height} />),
    tokens + tones,
  ).replaceAll('class="world-code"', `font-family="'Source Code Pro'"`);
