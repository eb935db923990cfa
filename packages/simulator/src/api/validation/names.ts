/**
 * Validates names. Each check returns one message per error, worded as in Kubernetes.
 * Source: k8s.io/apimachinery/pkg/util/validation/validation.go, pkg/api/validate/content.
 */
import { label, labelValue, matches, qualified, subdomain } from './name-patterns.ts';

export const regexError = (rule: string, pattern: string, ...examples: readonly string[]): string =>
  `${rule} (e.g. ${examples.map((each) => `'${each}'`).join(',  or ')}, regex used for validation is '${pattern}')`;

/** Returns a list with one error if the value is too long, or else an empty list. */
export const lengthErrors = (value: string, most: number, unit: 'characters' | 'bytes'): string[] =>
  value.length > most ? [`must be no more than ${most} ${unit}`] : [];

const wordCharacters =
  "must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character";

const LABEL_RULE =
  "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character";

export function dnsLabelErrors(value: string): string[] {
  const errors = lengthErrors(value, 63, 'characters');
  if (matches(label, value)) return errors;
  if (matches(subdomain, value)) return [...errors, 'must not contain dots'];
  return [...errors, regexError(LABEL_RULE, label, 'my-name', '123-abc')];
}

const LABEL_1035 =
  "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '[a-z]([-a-z0-9]*[a-z0-9])?')";

/** Validates a DNS label that must start with a letter. Source: apimachinery, `IsDNS1035Label`. */
export function label1035Errors(text: string): string[] {
  const errors = lengthErrors(text, 63, 'bytes');
  if (!/^[a-z]([-a-z0-9]*[a-z0-9])?$/.test(text)) errors.push(LABEL_1035);
  return errors;
}

export function dnsSubdomainErrors(value: string): string[] {
  const errors = lengthErrors(value, 253, 'characters');
  const rule =
    "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character";
  if (!matches(subdomain, value)) errors.push(regexError(rule, subdomain, 'example.com'));
  return errors;
}

/** Validates a label key or a similar name, such as `app` or `example.com/app`. */
export function qualifiedNameErrors(value: string): string[] {
  const parts = value.split('/');
  const sentence = (rule: string): string => regexError(rule, qualified, 'MyName', 'my.name', '123-abc');
  if (parts.length > 2) {
    return [
      `${sentence(`a valid label key ${wordCharacters}`)} with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')`,
    ];
  }
  const errors: string[] = [];
  const [name = '', prefix] = parts.reverse();
  if (prefix === '') errors.push('prefix part must be non-empty');
  else if (prefix !== undefined)
    errors.push(...dnsSubdomainErrors(prefix).map((error) => `prefix part ${error}`));
  if (name === '') errors.push('name part must be non-empty');
  else if (name.length > 63) errors.push('name part must be no more than 63 bytes');
  if (!matches(qualified, name)) errors.push(`name part ${sentence(wordCharacters)}`);
  return errors;
}

export function labelValueErrors(value: string): string[] {
  const errors = lengthErrors(value, 63, 'bytes');
  if (!matches(labelValue, value)) {
    const rule = `a valid label must be an empty string or ${wordCharacters.slice('must '.length)}`;
    errors.push(regexError(rule, labelValue, 'MyValue', 'my_value', '12345'));
  }
  return errors;
}

/** Checks that a path can't escape its base directory. */
export function localPathErrors(value: string, relativeOnly = true): string[] {
  const errors: string[] = [];
  if (relativeOnly && value.startsWith('/')) errors.push('must be a relative path');
  if (value.split('/').includes('..')) errors.push("must not contain '..'");
  return errors;
}

/**
 * Checks that a name can be a segment of a URL path. Role and RoleBinding names have no other rule.
 * Source: k8s.io/apimachinery/pkg/api/validate/content.
 */
export function pathSegmentErrors(value: string): string[] {
  if (value === '.' || value === '..') return [`may not be '${value}'`];
  return ['/', '%'].filter((part) => value.includes(part)).map((part) => `may not contain '${part}'`);
}
