/**
 * Fuzzes the API server. Every request must get a result or an error Status, and never cause an exception.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { ApiRequest } from '../../src/api/client/client.ts';
import { scaleForSoak } from '../soak.ts';
import { anyRequest } from './any-request.ts';
import { admin, pod, testServer } from './server.ts';

/** The number of requests per run. They go to the same server, so each sees the effects of earlier ones. */
const REQUESTS = 20;
const RUNS = scaleForSoak(20);

test('every random request gets a response, and every JSON error is a Status', {
  tags: ['slow'],
}, async () => {
  await fc.assert(
    fc.property(fc.array(anyRequest, { minLength: REQUESTS, maxLength: REQUESTS }), async (requests) => {
      const { sim, server, send } = testServer();
      await sim.call('test', async () => {
        await send('POST', '/api/v1/namespaces/default/pods', pod('nginx'));
        for (const sent of requests) {
          const answer = await server.handle(sent, admin);
          const description = `${JSON.stringify(sent)} is answered by ${answer.status} ${JSON.stringify(answer.body)}`;
          expect(answer.body, description).toBeDefined();
          if (answer.status >= 400 && answer.headers['content-type'] === 'application/json')
            expect(answer.body, description).toMatchObject({
              kind: 'Status',
              status: 'Failure',
              code: answer.status,
            });
          expect(JSON.stringify(answer.body), description).not.toContain('panic');
        }
      });
    }),
    { seed: 36, numRuns: RUNS },
  );
});

/** Regression tests for bugs that the fuzzing found. */
test.each<[what: string, ApiRequest, status: number]>([
  ['a JSON patch that is null has no operations', patchOf('null'), 200],
  ['a null operation in a JSON patch gets 422', patchOf('[null]'), 422],
  [
    'a StatefulSet selector without an operator gets 422',
    {
      method: 'POST',
      path: '/apis/apps/v1/namespaces/default/statefulsets',
      body: { metadata: { name: 'a' }, spec: { selector: { matchExpressions: [{}] }, template: {} } },
    },
    422,
  ],
  ...['apps/v1/namespaces/default/daemonsets', 'batch/v1/namespaces/default/jobs'].map(
    (path): [string, ApiRequest, number] => [
      `a selector without an operator gets 422 in ${path}`,
      {
        method: 'POST',
        path: `/apis/${path}`,
        body: { metadata: { name: 'a' }, spec: { selector: { matchExpressions: [{}] } } },
      },
      422,
    ],
  ),
])('%s', async (_what, sent, status) => {
  const { sim, server } = testServer();
  expect(await sim.call('test', () => server.handle(sent, admin))).toMatchObject({ status });
});

function patchOf(bodyText: string): ApiRequest {
  const headers = { 'content-type': 'application/json-patch+json' };
  return { method: 'PATCH', path: '/api/v1/namespaces/default', bodyText, headers };
}
