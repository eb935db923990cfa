/** Loads the participant's widgets if a class server is serving this page. */
import { isServedByClassServer } from '../../browser/base/dom/has-class.ts';
import { whileOpening } from '../../browser/base/dom/opening.ts';

if (isServedByClassServer())
  void whileOpening(import('./start-participant.ts').then(({ startParticipant }) => startParticipant()));
