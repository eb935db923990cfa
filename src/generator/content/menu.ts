/** The site menu, which the header and the footer show. */
import { clusterChapters } from '../../explain/chapters/chapters.ts';
import { chapterFile, frontmatterOf } from './chapters.ts';
import { readText } from './read-text.ts';
import { CHAPTERS_MINUTES, formatReadingTime } from './reading-time.ts';
import { shortPathStart, shortPathSteps } from './short-path.ts';
import { bookSteps } from './steps.ts';

interface MenuLink {
  readonly path: string;
  readonly name: string;
  /** What the page is for, or how long it takes, if the name doesn't say so. */
  readonly note?: string;
  /** Numbered links below this one. */
  readonly parts?: readonly MenuLink[];
}

interface MenuGroup {
  readonly title: string;
  readonly places: readonly MenuLink[];
}

const chapters = clusterChapters.map(
  ({ slug }): MenuLink => ({
    path: `${slug}/`,
    name: String(frontmatterOf(readText(chapterFile(slug)))?.['short']),
  }),
);

export const menu: readonly MenuGroup[] = [
  {
    title: 'Read',
    places: [
      { path: '', name: 'The story' },
      {
        path: '1-client/',
        name: 'The five chapters',
        note: `About ${CHAPTERS_MINUTES} minutes`,
        parts: chapters,
      },
      { path: '#contents', name: 'The steps', note: `About ${formatReadingTime(bookSteps())}` },
      {
        path: shortPathStart(),
        name: 'The short path',
        note: `About ${formatReadingTime(shortPathSteps())}`,
      },
    ],
  },
  {
    title: 'Try your own code',
    places: [
      { path: 'workbench/score/', name: 'Scheduler plugin' },
      { path: 'workbench/mutate/', name: 'Admission hook' },
      { path: 'playground/', name: 'Playground' },
      { path: '8-small/', name: 'The sequel', note: 'Start a real nginx' },
    ],
  },
  {
    title: 'Look up',
    places: [
      { path: 'guides/', name: 'Guides' },
      { path: 'glossary/', name: 'Glossary' },
      { path: 'errors/', name: 'Fix my Pod', note: 'Error messages' },
    ],
  },
  {
    title: 'More',
    places: [
      { path: 'extras/', name: 'Extras', note: 'Mysteries and tools' },
      { path: 'your-work/', name: 'Your work' },
      { path: 'offline/', name: 'Reading offline' },
      { path: 'workshop/', name: 'For instructors' },
    ],
  },
];
