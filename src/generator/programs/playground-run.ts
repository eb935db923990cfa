import type { Run } from '../../explain/questions/run.ts';
import { prerender } from './prerender.ts';

/** The run that the Playground shows before the engine has loaded. */
export async function sampleAppRun(): Promise<Run> {
  const { trace, untraced } = await prerender('src/browser/pages/playground/sample-app.ts');
  return { events: trace, untraced };
}
