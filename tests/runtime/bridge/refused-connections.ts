/**
 * Preload this with `--import` to make every HTTP connection fail with ECONNREFUSED, without sending
 * anything.
 */
import { Agent } from 'node:http';
import { Socket } from 'node:net';

Object.assign(Agent.prototype, {
  createConnection: () =>
    new Socket().destroy(Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' })),
});
