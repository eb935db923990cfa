/** The site menu, which the header and the footer show. */
import { formatReadingTime } from './reading-time.ts';
import { shortPathStart, shortPathSteps } from './short-path.ts';
import { bookSteps } from './steps.ts';

interface MenuGroup {
  readonly title: string;
  /** The group's links. A link has a `note` if its name doesn't say what it's for, or how long it takes. */
  readonly places: readonly { readonly path: string; readonly name: string; readonly note?: string }[];
}

export const menu: readonly MenuGroup[] = [
  {
    title: 'Read',
    places: [
      { path: '', name: 'The story' },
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
      { path: '8-small/', name: 'Build your own', note: 'A small Kubernetes' },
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
