import sampleApp from './sample-app.ts?raw';

/** The file that the Playground opens on. It's one of the terminal's files. */
export const MANIFEST_NAME = 'playground.yaml';

/** The sample app's YAML, extracted from the template literal in sample-app.ts. */
export const firstManifest: string = sampleApp.split('`')[1] ?? '';
