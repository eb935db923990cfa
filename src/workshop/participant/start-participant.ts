/**
 * Loads and mounts the participant's widgets. The bundler lists the widgets' many chunks next to this import, for
 * preloading. In load-participant.ts, every reader would download that list.
 */
import { load } from '../../browser/base/loading/load.ts';

export const startParticipant = async (): Promise<void> =>
  (await load('the class’s buttons', () => import('./participant.tsx'))).mountClassWidgets();
