import type { KubeObject } from '../../api/object.ts';

/** An object or a list, as the printers see it. */
export type Printable = Readonly<Record<string, unknown>> & { readonly items?: readonly Printable[] };

/** Formats one object as text. */
export type Printer = (object: Printable) => string;

export interface PrinterOptions {
  /** True for `kubectl get`, which also supports `-o wide` and `-o custom-columns`. */
  readonly forGet?: boolean;
  /** Whether to print keys in alphabetical order, as `get` does, instead of the order of the Go struct. */
  readonly sorted?: boolean;
}

/** An object's type and name, such as `pod/nginx` or `lease.coordination.k8s.io/node-1`. */
export function printedName(object: Printable): string {
  const { apiVersion = '', kind = '', metadata } = object as unknown as KubeObject;
  const group = apiVersion.includes('/') ? `.${apiVersion.slice(0, apiVersion.indexOf('/'))}` : '';
  return `${kind.toLowerCase()}${group}/${metadata?.name || '<unknown>'}`;
}
