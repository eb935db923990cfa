/** Draws the poster: a one-page summary of the story, with the cluster and a numbered line for each scene. */

import type { ComponentChildren } from 'preact';
import { CREDIT } from '../../../../explain/site.ts';
import type { Story } from '../../../../explain/story/story.ts';
import { truncateLabel } from '../labels.ts';
import { buildScript } from './frame.ts';
import { posterLinesOf } from './poster-lines.ts';
import { Still } from './still.tsx';

export const POSTER_WIDTH = 1400;
/** The default height, which gives the poster roughly the proportions of a sheet of paper. */
export const POSTER_HEIGHT = 940;
const MARGIN = 56;
const COLUMN = 500;
const LONGEST_COMMAND = 62;

export function Poster({
  story,
  address,
  height = POSTER_HEIGHT,
}: {
  story: Story;
  /** The book's public URL, which is printed at the bottom. */
  address?: string | undefined;
  height?: number;
}): ComponentChildren {
  const lines = posterLinesOf(story);
  const isTall = height > 800;
  const top = isTall ? 110 : 62;
  const pitch = Math.min(44, (height - top - 270) / lines.length);
  const end = top + 140 + lines.length * pitch;
  const takeaway = story.verdict
    ? [`It’s stuck: ${truncateLabel(story.verdict.label)}.`, 'The numbers in gray never happen.']
    : ['No component is in charge. Watchers get copies,', 'do their own jobs, and write the results back.'];
  return (
    <svg
      xmlns="http://www.w3.org/2000/svg"
      viewBox={`0 0 ${POSTER_WIDTH} ${height}`}
      font-family="'Source Sans 3'"
      fill="var(--ink)"
      role="img"
      aria-label={`Poster: what happens when you run ${story.command}`}
    >
      {/* biome-ignore lint/a11y/noAriaHiddenOnFocusable: It isn't focusable. Firefox would read each label. */}
      <g aria-hidden="true">
        <rect width={POSTER_WIDTH} height={height} fill="var(--paper)" />
        <Still
          script={buildScript(story)}
          scene="poster"
          width={POSTER_WIDTH}
          height={height}
          inset={{ left: COLUMN - 30, top: 6, right: 14, bottom: 44 }}
        />
        <g transform={`translate(${MARGIN})`}>
          <g font-family="Literata" font-size="42" font-weight="600" letter-spacing="-.6">
            <text y={top + 10}>What happens</text>
            <text y={top + 56}>when you run</text>
          </g>
          <text
            data-tone="kubectl"
            y={top + 98}
            class="world-code"
            font-size={story.command.length > 40 ? 17 : 23}
            font-weight="600"
            fill="var(--accent)"
          >
            {truncateLabel(story.command, LONGEST_COMMAND)}
          </text>
          {lines.map(({ number, tone, who, does, scene }, row) => (
            <g
              key={number}
              data-tone={tone}
              transform={`translate(0 ${Math.round(top + 146 + row * pitch)})`}
              font-size={pitch < 34 ? 17 : 19}
            >
              <circle cx="13" r="13" fill={scene.state === 'unreached' ? 'var(--solid)' : 'var(--accent)'} />
              <text x="13" y="5" font-size="15" font-weight="600" text-anchor="middle" fill="var(--paper)">
                {number}
              </text>
              <text x="38" y="6" fill={scene.state === 'unreached' ? 'var(--ink-soft)' : undefined}>
                <tspan font-weight="600" fill="var(--accent)">
                  {who}
                </tspan>
                {` ${does}.`}
              </text>
            </g>
          ))}
          {takeaway.map((line, row) => (
            <text
              key={line}
              y={Math.round(end + 28 + row * 26)}
              font-family="Literata"
              font-size="17"
              font-weight="600"
            >
              {line}
            </text>
          ))}
          {address && (
            <text data-tone="kubectl" y={height - 50} font-size="18" font-weight="600" fill="var(--accent)">
              {address.replace(/^https:\/\/|\/$/g, '')}
            </text>
          )}
          <text y={height - 26} font-size="15" fill="var(--ink-soft)">
            <tspan font-weight="600" fill="var(--ink)">
              {CREDIT}
            </tspan>
            , drawn from a simulated cluster. The steps and their order are from Saiyam Pathak’s article “What
            Actually Happens When You Run kubectl run nginx”, at blog.kubesimplify.com.
          </text>
        </g>
      </g>
    </svg>
  );
}
