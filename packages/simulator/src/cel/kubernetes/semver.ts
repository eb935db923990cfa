/**
 * The CEL functions for semantic versions, such as `semver('1.2.3').major()`.
 * Source: k8s.io/apiserver/pkg/cel/library/semverlib.go, 1.36.4; github.com/blang/semver/v4.
 */
import { structType } from '../cel-type.ts';
import { createComparisonOverloads, type Overload, overload } from '../overload.ts';
import { CelError, type CelValue, Opaque, order } from '../values.ts';

interface Version {
  readonly numbers: readonly [major: bigint, minor: bigint, patch: bigint];
  /** The identifiers after the `-`, such as `['rc', 1n]` for `1.0.0-rc.1`. Numbers sort before text. */
  readonly prerelease: readonly (bigint | string)[];
  readonly build: readonly string[];
}

type Semver = Opaque<Version>;

const NAME = 'kubernetes.Semver';
const SEMVER = structType(NAME);

const semver = (version: Version): Semver =>
  new Opaque(SEMVER, version, (other) => compareVersions(version, other) === 0);

/** Parses a version such as `1.2.3`. With `normalize`, also accepts forms such as `v1.2` and `01.2.3`. */
function parse(text: string, normalize = false): CelValue {
  try {
    return semver(parseVersion(normalize ? normalizeVersion(text) : text));
  } catch (error) {
    if (error instanceof VersionError) return new CelError(error.message);
    throw error;
  }
}

class VersionError extends Error {}

/** Splits a version at its first two dots, so `1.0.0-rc.1` gives `['1', '0', '0-rc.1']`. */
function split(text: string): string[] {
  const parts = text.split('.');
  return parts.length > 3 ? [...parts.slice(0, 2), parts.slice(2).join('.')] : parts;
}

function normalizeVersion(text: string): string {
  const parts = split(text.replace(/^v/, '')).map((part) =>
    part.length > 1 ? part.replace(/^0+(?=\d)/, '').replace(/^0+(?=[^\d]|$)/, '0') : part,
  );
  if (parts.length < 3 && /[+-]/.test(parts.at(-1) ?? ''))
    throw new VersionError('short version cannot contain PreRelease/Build meta data');
  while (parts.length < 3) parts.push('0');
  return parts.join('.');
}

function parseVersion(text: string): Version {
  if (text === '') throw new VersionError('Version string empty');
  const parts = split(text);
  if (parts.length !== 3) throw new VersionError('No Major.Minor.Patch elements found');
  const [major = '', minor = '', rest = ''] = parts;
  const [, patch = '', , prerelease, , build] = /^([^+-]*)(-([^+]*))?(\+([\s\S]*))?$/.exec(rest) ?? [];
  const numbers = [
    parseNumber('major', major),
    parseNumber('minor', minor),
    parseNumber('patch', patch),
  ] as const;
  return {
    numbers,
    prerelease: prerelease === undefined ? [] : prerelease.split('.').map(parsePrereleasePart),
    build: build === undefined ? [] : build.split('.').map(parseBuildPart),
  };
}

const quoted = (text: string): string => JSON.stringify(text);

function parseNumber(name: string, text: string): bigint {
  if (/[^0-9]/.test(text))
    throw new VersionError(`Invalid character(s) found in ${name} number ${quoted(text)}`);
  if (/^0./.test(text)) {
    const title = `${name[0]?.toUpperCase()}${name.slice(1)}`;
    throw new VersionError(`${title} number must not contain leading zeroes ${quoted(text)}`);
  }
  if (text === '') throw new VersionError('strconv.ParseUint: parsing "": invalid syntax');
  return BigInt(text);
}

function parsePrereleasePart(text: string): bigint | string {
  if (text === '') throw new VersionError('Prerelease is empty');
  if (/^\d+$/.test(text)) {
    if (/^0./.test(text))
      throw new VersionError(`Numeric PreRelease version must not contain leading zeroes ${quoted(text)}`);
    return BigInt(text);
  }
  if (/[^0-9A-Za-z-]/.test(text))
    throw new VersionError(`Invalid character(s) found in prerelease ${quoted(text)}`);
  return text;
}

function parseBuildPart(text: string): string {
  if (text === '') throw new VersionError('Build meta data is empty');
  if (/[^0-9A-Za-z-]/.test(text))
    throw new VersionError(`Invalid character(s) found in build meta data ${quoted(text)}`);
  return text;
}

function compareVersions(a: Version, b: Version): number {
  for (const [index, value] of a.numbers.entries()) {
    const difference = order(value, b.numbers[index]);
    if (difference !== 0) return difference;
  }
  // A release comes after its prereleases.
  if (a.prerelease.length === 0 || b.prerelease.length === 0)
    return order(b.prerelease.length, a.prerelease.length);
  for (const [index, one] of a.prerelease.entries()) {
    const other = b.prerelease[index];
    if (other === undefined) return 1;
    if (typeof one !== typeof other) return typeof one === 'bigint' ? -1 : 1;
    if (one !== other) return order(one, other);
  }
  return order(a.prerelease.length, b.prerelease.length);
}

const isSemver = (text: string, normalize = false): boolean => parse(text, normalize) instanceof Opaque;

export const semvers: readonly Overload[] = [
  overload('string_to_semver', `semver(string): ${NAME}`, parse),
  overload('string_bool_to_semver', `semver(string, bool): ${NAME}`, parse),
  overload('is_semver_string', 'isSemver(string): bool', isSemver),
  overload('is_semver_string_bool', 'isSemver(string, bool): bool', isSemver),
  ...['major', 'minor', 'patch'].map((name, at) =>
    overload(`semver_${name}`, `(${NAME}).${name}(): int`, ({ value }: Semver) => value.numbers[at] ?? 0n),
  ),
  ...createComparisonOverloads('semver', NAME, compareVersions),
];
