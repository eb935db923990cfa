/** Loaded before a command: Node refuses each of its connections, as if no server listened, and sends nothing. */
import { Agent } from 'node:http';
import { Socket } from 'node:net';

Object.assign(Agent.prototype, {
  createConnection: () =>
    new Socket().destroy(Object.assign(new Error('connect ECONNREFUSED'), { code: 'ECONNREFUSED' })),
});
