import { IncomingMessage } from 'node:http';
import { Socket } from 'node:net';
import { expect, test } from 'vitest';
import { readJsonBody } from '../../../src/workshop/server/http-helpers.ts';

test('readJsonBody returns a 400 for a request that’s cut off, instead of throwing', async () => {
  const request = new IncomingMessage(new Socket().on('error', () => undefined));
  request.headers = { 'content-type': 'application/json' };
  const body = readJsonBody(request, 100);
  request.push('{"name":');
  request.destroy(new Error('aborted'));
  expect(await body).toEqual({ status: 400, body: { error: 'The request was cut off.' } });
});
