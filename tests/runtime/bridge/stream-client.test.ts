/** How kubectl reads the WebSocket messages of exec and port-forward. */
import { EventEmitter } from 'node:events';
import { text } from 'node:stream/consumers';
import { Simulation } from '@one-pod/simulator/sim/simulation.ts';
import { expect, test } from 'vitest';
import type { WebSocket } from 'ws';
import { channels, messageOn } from '../../../src/runtime/bridge/streams/channels.ts';
import { remotePort, remoteProcess } from '../../../src/runtime/bridge/streams/client.ts';

const fakeSocket = () => Object.assign(new EventEmitter(), { resume() {}, terminate() {} }) as WebSocket;

test.each([
  [{ status: 'Success' }, 0, undefined],
  [{ status: 'Failure', reason: 'NonZeroExitCode', details: { causes: [{ message: '7' }] } }, 7, undefined],
  [{ status: 'Failure', message: 'no such container' }, 1, 'no such container'],
])('remoteProcess converts the status %j to exit code %i', (status, exitCode, error) => {
  const socket = fakeSocket();
  const stream = remoteProcess(new Simulation(), socket);
  socket.emit('message', messageOn(channels.error, JSON.stringify(status)));
  expect(stream).toMatchObject({ exitCode, error });
});

test('port-forward skips the port number that each channel starts with', async () => {
  const socket = fakeSocket();
  const received = text(remotePort(socket));
  for (const channel of [0, 1]) socket.emit('message', messageOn(channel, Buffer.of(80, 0)));
  socket.emit('message', messageOn(0, 'hello'));
  socket.emit('close');
  expect(await received).toBe('hello');
});
