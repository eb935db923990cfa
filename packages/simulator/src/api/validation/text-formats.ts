/**
 * Validates port names, environment variable names, keys and HTTP headers. Each check returns one message per error.
 * Source: k8s.io/apimachinery/pkg/util/validation/validation.go, pkg/api/validate/content.
 */

import { matches } from './name-patterns.ts';
import { lengthErrors, regexError } from './names.ts';

const configKey = '[-._a-zA-Z0-9]+';
const header = '[-A-Za-z0-9]+';

/** Validates a DNS search domain. It's a subdomain that may also contain underscores. */
export function dnsSearchErrors(value: string): string[] {
  const label = '_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?';
  const pattern = `${label}(\\.${label})*`;
  const errors = lengthErrors(value, 253, 'characters');
  if (!matches(pattern, value)) {
    const rule =
      "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '_', '-' or '.', and must start and end with an alphanumeric character";
    errors.push(regexError(rule, pattern, 'example.com'));
  }
  return errors;
}

export function portNameErrors(value: string): string[] {
  const errors = lengthErrors(value, 15, 'characters');
  if (!/^[-a-z0-9]+$/.test(value))
    errors.push('must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)');
  if (!/[a-z]/.test(value)) errors.push('must contain at least one letter (a-z)');
  if (value.includes('--')) errors.push('must not contain consecutive hyphens');
  if (value.startsWith('-') || value.endsWith('-')) errors.push('must not begin or end with a hyphen');
  return errors;
}

export const environmentNameErrors = (value: string): string[] =>
  /^[ -<>-~]+$/.test(value)
    ? []
    : ["a valid environment variable name must consist only of printable ASCII characters other than '='"];

export function configKeyErrors(value: string): string[] {
  const errors = lengthErrors(value, 253, 'characters');
  if (!matches(configKey, value)) {
    const rule = "a valid config key must consist of alphanumeric characters, '-', '_' or '.'";
    errors.push(regexError(rule, configKey, 'key.name', 'KEY_NAME', 'key-name'));
  }
  if (value === '.' || value === '..') errors.push(`must not be '${value}'`);
  else if (value.startsWith('..')) errors.push("must not start with '..'");
  return errors;
}

export function headerNameErrors(value: string): string[] {
  const rule = "a valid HTTP header must consist of alphanumeric characters or '-'";
  return matches(header, value) ? [] : [regexError(rule, header, 'X-Header-Name')];
}

/** Whether a text is a host and a port, such as `registry:7861` or `[::1]:80`. Source: net.SplitHostPort. */
export const hasPort = (value: string): boolean => /^(?:\[[^[\]]*\]|[^:[\]]*):[^:[\]]*$/.test(value);
