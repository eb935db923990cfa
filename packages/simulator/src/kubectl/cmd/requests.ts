/** Shorthands for the requests that many commands send, and for reading the responses. */

import type { KubeList, KubeObject } from '../../api/object.ts';
import { StatusError } from '../../api/status.ts';
import { CommandError } from '../errors/errors.ts';
import type { Printable } from '../printers/printable.ts';
import type { KubectlRequest, Session } from '../session.ts';

type Options = Omit<KubectlRequest, 'method' | 'path'>;

export const sendGet = <T = KubeObject>(session: Session, path: string, options?: Options): Promise<T> =>
  session.request({ method: 'GET', path, ...options });

export const sendPost = <T = KubeObject>(session: Session, path: string, body: unknown, options?: Options) =>
  session.request<T>({ method: 'POST', path, ...options, body });

/** Sends a DELETE request with `fields` as its DeleteOptions. */
export function sendDelete(session: Session, path: string, fields: object, options?: Options) {
  const body = { kind: 'DeleteOptions', apiVersion: 'v1', ...fields };
  return session.request({ method: 'DELETE', path, ...options, body });
}

/** The objects in a response. A list's items are sent without kind and apiVersion, so kubectl adds them. */
export function itemsOf(page: KubeObject | KubeList): Printable[] {
  if (!('items' in page)) return [page as unknown as Printable];
  const kind = page.kind.replace(/List$/, '');
  return page.items.map((item) => ({ apiVersion: page.apiVersion, kind, ...(item as object) }) as Printable);
}

/** Creates a `catch` handler that puts `prefix` in front of the message of an error from the server. */
export const prefixServerError = (prefix: string) => (error: unknown) => {
  throw error instanceof StatusError ? new CommandError(prefix + error.message) : error;
};
