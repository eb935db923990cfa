/** The book's one menu, in the order of its uses. */
import { offersWebContainer } from '../../runtime/webcontainer/webcontainer-key.ts';

interface Use {
  readonly title: string;
  /** A place has a note if its name doesn't say what it's for. */
  readonly places: readonly { readonly path: string; readonly name: string; readonly note?: string }[];
}

export const menu: readonly Use[] = [
  {
    title: 'Read',
    places: [
      { path: '', name: 'The story' },
      { path: '#contents', name: 'The steps' },
      { path: 'book/', name: 'The whole book', note: 'On one page' },
      { path: 'glossary/', name: 'Glossary' },
    ],
  },
  {
    title: 'Try your own code',
    places: [
      { path: '8-small/', name: 'Build your own', note: 'A small Kubernetes' },
      { path: 'workbench/score/', name: 'Scheduler plugin' },
      { path: 'workbench/mutate/', name: 'Admission hook' },
      { path: 'rehearsal/', name: 'Rehearsal', note: 'Test your manifest' },
      { path: 'playground/', name: 'Playground', note: 'A practice cluster' },
      ...(offersWebContainer ? [{ path: 'lab/', name: 'The Lab', note: 'A shell, with npm' }] : []),
      { path: 'errors/', name: 'Fix my Pod' },
      { path: 'reference/', name: 'Engine reference' },
    ],
  },
  {
    title: 'Practice',
    places: [
      { path: 'mysteries/', name: 'Mysteries', note: 'Broken clusters' },
      { path: 'your-work/', name: 'Your work' },
    ],
  },
  { title: 'Teach', places: [{ path: 'workshop/', name: 'For instructors' }] },
];
