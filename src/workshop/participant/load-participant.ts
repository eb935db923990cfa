/** Loads the participant's widgets if a class server is serving this page. */
import { isServedByClassServer } from '../../browser/base/dom/has-class.ts';
import { whileOpening } from '../../browser/base/dom/opening.ts';
import { load } from '../../browser/base/loading/load.ts';

if (isServedByClassServer())
  void whileOpening(
    load('the class’s buttons', () => import('./start-participant.ts')).then(({ startParticipant }) =>
      startParticipant(),
    ),
  );
