import { expect, test, vi } from 'vitest';
import type { Lab } from '../../../src/browser/pages/lab/container.ts';
import { LabSession } from '../../../src/browser/pages/lab/lab-session.ts';
import type { ClusterServer } from '../../../src/runtime/webcontainer/cluster-server.ts';

const listening: ClusterServer = {
  url: Promise.resolve('http://127.0.0.1:8080'),
  exit: new Promise(() => {}),
  stop: async () => false,
};
const withoutPort: ClusterServer = {
  url: Promise.resolve(undefined),
  exit: Promise.resolve({ exitCode: 1, isPortTaken: true }),
  stop: async () => true,
};

test('if a stuck program has the port, the Lab offers a restart until a program can listen again', async () => {
  const session = new LabSession();
  const restart = vi.spyOn(session, 'restart');
  const servers = [listening, withoutPort, listening];
  session.lab.value = { write: async () => {}, serve: async () => servers.shift() } as unknown as Lab;
  void session.run();
  await vi.waitFor(() => expect(session.status.value).toContain('is running'));

  await session.run();
  expect(restart).not.toHaveBeenCalled();
  expect(session.phase.value).toBe('broken');
  expect(session.status.value).toMatch(/is stuck.* deletes your other files/);

  void session.run();
  await vi.waitFor(() => expect(session.phase.value).toBe('open'));
});
