/**
 * The certificates' validity periods, and the API server's names and addresses. Importing these doesn't load
 * any cryptography.
 */

export interface Validity {
  readonly notBefore: string;
  readonly notAfter: string;
}

export const validity: Validity = { notBefore: '2026-11-23T21:22:00Z', notAfter: '2036-11-20T21:22:00Z' };

/** The validity period of `expired.crt`. */
export const pastValidity: Validity = { notBefore: '2020-01-01T00:00:00Z', notAfter: '2021-01-01T00:00:00Z' };

export const serverNames: readonly string[] = [
  'kubernetes',
  'kubernetes.default',
  'kubernetes.default.svc',
  'localhost',
  'control-plane',
];
export const serverAddresses: readonly string[] = ['10.96.0.1', '172.18.0.2', '127.0.0.1'];
