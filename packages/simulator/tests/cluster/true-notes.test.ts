/**
 * Notes tell the reader that something isn't simulated. These tests search the engine's source, to catch a
 * note about something that the engine does simulate.
 */
import { globSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { builtInResources } from '../../src/apiserver/discovery/discovery.ts';
import { idleKinds, partialUses } from '../../src/cluster/idle-reasons.ts';
import { type FieldGroup, specFields } from '../../src/cluster/simulated/fields.ts';
import { simulatedDirectives } from '../../src/userland/servers/nginx-directives.ts';
import { simulatedFlags } from '../../src/userland/simulated-flags.ts';

const engine = resolve(import.meta.dirname, '../../src');
const codeIn = (...patterns: string[]): string =>
  globSync(patterns, { cwd: engine })
    .map((path) => readFileSync(resolve(engine, path), 'utf8'))
    .join('\n')
    .replace(/^\s*(\/\/|\/?\*).*/gm, '');

const components = codeIn(
  '{scheduler,controllers,kubelet,kube-proxy,coredns,containerd,cni}/**/*.ts',
  'apiserver/admission/on-demand/*.ts',
);

test('every kind in idleKinds that a component reads is listed in partialUses', () => {
  const resources = [...builtInResources().values()].flat().filter(({ name }) => !name.includes('/'));
  const read = Object.keys(idleKinds)
    .map((name) => name.replace(/\..*/, ''))
    .filter((kind) =>
      new RegExp(`['/]${resources.find((each) => each.kind === kind)?.name}['/\`]`).test(components),
    );
  // APIService needs no entry, because its note already names the exception, metrics-server.
  expect(read.sort()).toEqual([...Object.keys(partialUses), 'APIService'].sort());
});

test('components only read the unsimulated fields on an allowlist', () => {
  const unsimulatedPaths = ({ notSimulated = {}, parts = {} }: FieldGroup): string[] => [
    ...Object.keys(notSimulated),
    ...Object.values(parts).flatMap(unsimulatedPaths),
  ];
  // A name of one word, such as `host`, is too common to search for.
  const names = Object.values(specFields)
    .flatMap(unsimulatedPaths)
    .flatMap((path) => /[a-z]+[A-Z]\w*$/.exec(path) ?? []);
  const checked = {
    flexVolume: 'to fail its mount, as its note says',
    fsGroupChangePolicy: "only in a template's hash",
    hostIP: 'for conflicts between ports, as its note says',
    httpHeaders: 'for probes, and its note is about hooks',
    mountOptions: 'copied from a StorageClass',
    mountPropagation: 'copied into config.json',
    resourceClaims: 'to create claims, which never get a device',
    volumeAttributesClassName: 'to match a volume, as its note says',
  };
  const read = [...new Set(names)].filter((name) => new RegExp(`\\b${name}\\b`).test(components));
  expect(read.sort()).toEqual(Object.keys(checked));
});

test('every flag that a program reads is listed in simulatedFlags', () => {
  const unlisted = codeIn('userland/{commands,servers}/*.ts')
    .split(/^export const /m)
    .flatMap((code) => {
      const [, program = '', body = ''] = /^(\w+): Program(.*?)^\};/ms.exec(code) ?? [];
      const [, list] =
        Object.entries(simulatedFlags).find(([names]) => names.split(' ').includes(program)) ?? [];
      if (list === undefined) return [];
      const listed = list
        .replace(/\|.*/, '')
        .split(/[ ,]/)
        .map((flag) => flag.replace(/^-+|[:?]$/g, ''));
      return [...body.matchAll(/(?:flags\.(?:has|get)\('|args\.includes\('-+)([\w-]+)'/g)].flatMap(
        ([, flag = '']) => (listed.includes(flag) ? [] : `${program} ${flag}`),
      );
    });
  // These two notes are true: nginx -V leaves out the build's options, and stress only prints its --io.
  expect(unlisted.sort()).toEqual(['nginx V', 'stress i']);
});

test('every directive that nginx reads is listed in simulatedDirectives', () => {
  const read = [
    ...codeIn('userland/servers/nginx*.ts').matchAll(/\b(?:valuesOf|directivesNamed)\([^()]*, '(\w+)'\)/g),
  ];
  expect(read.length).toBeGreaterThan(10);
  expect(read.map(([, name = '']) => name).filter((name) => !simulatedDirectives.includes(name))).toEqual([]);
});
