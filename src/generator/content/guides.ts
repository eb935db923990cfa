/** The docs that are also pages of the book, in the order of docs/README.md. */

export interface Guide {
  /** The guide's text is docs/NAME.md. */
  readonly name: string;
  readonly summary: string;
  /** What people search for when they need this guide. Leave Kubernetes' own terms to the steps. */
  readonly searches?: readonly string[];
}

interface GuideGroup {
  readonly title: string;
  readonly guides: readonly Guide[];
}

export const guideGroups: readonly GuideGroup[] = [
  {
    title: 'Try a rule or a manifest',
    guides: [
      {
        name: 'scheduling',
        summary: 'Test a plugin or a scheduler configuration on 30 simulated days of a cluster.',
      },
      { name: 'admission', summary: 'Test a policy or a webhook on your own objects.' },
      { name: 'manifests', summary: 'Run your own manifest in the book, and find its mistakes.' },
      {
        name: 'rehearsal',
        summary: 'See how your app would cope with a rollout or a failure.',
        searches: ['one-pod rehearse'],
      },
      {
        name: 'why',
        summary: 'Find out why a Pod on a real cluster isn’t running.',
        searches: ['one-pod why'],
      },
      {
        name: 'cli',
        summary: 'Serve your plugin to a real scheduler, or your webhook to a real cluster.',
        searches: [
          'one-pod extender',
          'one-pod webhook',
          'one-pod trace',
          'install one-pod',
          'real scheduler',
          'serve my plugin',
          'serve my plugin to a real scheduler',
        ],
      },
      {
        name: 'serve',
        summary: 'Use a simulated cluster with your own kubectl.',
        searches: ['one-pod serve'],
      },
      {
        name: 'build-your-own',
        summary: 'Write a compact control plane, and run it on your computer.',
      },
    ],
  },
  {
    title: 'Teach',
    guides: [
      {
        name: 'class',
        summary: 'Serve the book to a room, and follow the participants’ progress.',
        searches: ['one-pod book', 'running a class'],
      },
      {
        name: 'class-reference',
        summary: 'Look up an agenda’s fields, the contest’s rules, and the server’s limits.',
        searches: ['agenda format'],
      },
      {
        name: 'mysteries',
        summary: 'Describe a broken cluster in one YAML file, for your class to debug.',
        searches: ['one-pod mystery', 'mystery format'],
      },
    ],
  },
  {
    title: 'Publish',
    guides: [
      {
        name: 'deploy',
        summary: 'Put the book on a web host, or use it offline in a workshop.',
        searches: ['host the book'],
      },
      {
        name: 'runtimes',
        summary: 'Decide whether your site should offer WebContainers, which run Node.js in the browser.',
      },
    ],
  },
];

export const guides: readonly Guide[] = guideGroups.flatMap((group) => group.guides);

export const guideFile = (name: string): string => `docs/${name}.md`;

/** Returns the path of a guide's page. The `class` guide is among the instructor's pages. */
export const guidePath = (name: string): string => (name === 'class' ? 'workshop/class/' : `guides/${name}/`);
