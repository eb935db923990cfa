import { PACK_ATTRIBUTE } from '../../../runtime/site-marks.ts';
import { isServedByClassServer } from '../../base/dom/has-class.ts';

/** Matches the names of the reader's own computer. A page that was opened from a file has an empty host name. */
const LOCAL_NAME = /^(?:(?:.*\.)?localhost|127(?:\.\d+){3}|\[::1\]|)$/;

/** Whether downloading the whole book may cost the reader or the publisher money, so the reader has to ask for it. */
export const isPublicHost = (): boolean =>
  !LOCAL_NAME.test(location.hostname) &&
  !document.documentElement.hasAttribute(PACK_ATTRIBUTE) &&
  !isServedByClassServer();
