/** Checks that request bodies are decoded as in Go. The expected errors are from recordings/api/decoding.json. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { decodeAs } from '../../src/api/go-json/go-decoder.ts';
import { goTimeError, utcTime } from '../../src/api/go-json/go-time.ts';
import { parseJson } from '../../src/api/go-json/json-text.ts';
import { kindType } from '../../src/api/go-types/go-types.ts';
import { testServer } from './server.ts';

const pod = kindType('', 'Pod') as NonNullable<ReturnType<typeof kindType>>;

test.each([
  ['', 'unexpected end of JSON input'],
  ['{', 'unexpected end of JSON input'],
  ['hello', "invalid character 'h' looking for beginning of value"],
  ['{"a":1,}', "invalid character '}' looking for beginning of object key string"],
  ['{"a" 1}', "invalid character '1' after object key"],
  ['{"a":1 "b"}', "invalid character '\"' after object key:value pair"],
  ['[1 2]', "invalid character '2' after array element"],
  ['{} x', "invalid character 'x' after top-level value"],
  ['"\\x"', "invalid character 'x' in string escape code"],
  ['"\t"', "invalid character '\\t' in string literal"],
  ['-x', "invalid character 'x' in numeric literal"],
  ['1.x', "invalid character 'x' after decimal point in numeric literal"],
  ['nul!', "invalid character '!' in literal null (expecting 'l')"],
  ['\ufeff{}', "invalid character 'ï' looking for beginning of value"],
])('parseJson rejects %j with: %s', (text, error) => {
  expect(() => parseJson(text)).toThrow(error);
});

test('parseJson agrees with JSON.parse on valid JSON', async () => {
  const canonical = (value: unknown): boolean => !/e[+-]?\d/.test(JSON.stringify(value));
  await fc.assert(
    fc.property(fc.jsonValue().filter(canonical), (value) => {
      expect(parseJson(JSON.stringify(value))).toEqual(JSON.parse(JSON.stringify(value)));
    }),
  );
});

test.each([
  [
    '{"spec":{"containers":[{"image":5}]}}',
    'number into Go struct field Container.spec.containers.image of type string',
  ],
  [
    '{"spec":{"containers":["x"]}}',
    'string into Go struct field PodSpec.spec.containers of type v1.Container',
  ],
  ['{"spec":{"priority":80.0}}', 'number 80.0 into Go struct field PodSpec.spec.priority of type int32'],
  [
    '{"metadata":{"labels":{"a":1}}}',
    'number into Go struct field ObjectMeta.metadata.labels of type string',
  ],
  ['{"spec":[]}', 'array into Go struct field Pod.spec of type v1.PodSpec'],
])('decoding the Pod %s fails with: cannot unmarshal %s', (text, error) => {
  expect(() => decodeAs(pod, parseJson(text))).toThrow(`json: cannot unmarshal ${error}`);
});

test('unknown and duplicate fields are reported in source order', () => {
  const text =
    '{"metadata":{"name":"a","name":"b"},"spec":{"containers":[{"imag":"x"}],"RestartPolicy":"Never"},"extra":{}}';
  const { value, strictErrors } = decodeAs(pod, parseJson(text));
  expect(value).toEqual({ metadata: { name: 'b' }, spec: { containers: [{}] } });
  expect(strictErrors).toEqual([
    'duplicate field "metadata.name"',
    'unknown field "spec.containers[0].imag"',
    'unknown field "spec.RestartPolicy"',
    'unknown field "extra"',
  ]);
});

test.each([
  ['2026-11-23T21:24:28Z', undefined, '2026-11-23T21:24:28Z'],
  ['2026-11-23T22:24:28.5+01:00', undefined, '2026-11-23T21:24:28Z'],
  [
    'yesterday',
    'parsing time "yesterday" as "2006-01-02T15:04:05Z07:00": cannot parse "yesterday" as "2006"',
    '',
  ],
  ['2026-13-01T00:00:00Z', 'parsing time "2026-13-01T00:00:00Z": month out of range', ''],
  ['2026-02-29T00:00:00Z', 'parsing time "2026-02-29T00:00:00Z": day out of range', ''],
])('the time %s is parsed or rejected as in Go', (text, error, utc) => {
  expect(goTimeError(text)).toBe(error);
  if (error === undefined) expect(utcTime(text, 0)).toBe(utc);
});

test('a random body gets a Status or a Pod, and never a panic', async () => {
  const text = fc.oneof(fc.json(), fc.string(), fc.constant('{"spec":{"containers":[{}]}}'));
  await fc.assert(
    fc.property(text, fc.constantFrom('POST', 'PUT', 'PATCH', 'DELETE'), async (bodyText, method) => {
      const { sim, server } = testServer();
      const path = `/api/v1/namespaces/default/pods${method === 'POST' ? '' : '/nginx'}`;
      const certificate = { commonName: 'kubernetes-admin', organizations: ['system:masters'] };
      const headers = method === 'PATCH' ? { 'content-type': 'application/merge-patch+json' } : {};
      const answer = await sim.call('fuzz', () =>
        server.handle({ method: method as 'POST', path, bodyText, headers }, { id: 1, certificate }),
      );
      expect(answer.body).toMatchObject({ apiVersion: 'v1', kind: expect.stringMatching(/^(Status|Pod)$/) });
      expect(JSON.stringify(answer.body)).not.toContain('panic');
    }),
    { numRuns: 60 },
  );
});
