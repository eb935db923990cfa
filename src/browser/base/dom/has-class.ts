/**
 * Whether the book is served by a classroom server, which sets this cookie (class-requests.ts). All ports of a
 * host share their cookies, so the name starts with the port, unless the server saw none in the address.
 */
export const isServedByClassServer = (): boolean =>
  new RegExp(`(^| )(${location.port}-)?one-pod-class=`).test(document.cookie);
