/** Loads the participant's widgets if a class server is serving this page. */
import { hasClass } from '../../browser/base/dom/has-class.ts';
import { whileOpening } from '../../browser/base/dom/opening.ts';

if (hasClass()) void whileOpening(import('./participant.tsx').then(({ takePart }) => takePart()));
