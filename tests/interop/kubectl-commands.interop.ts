/** Each of kubectl's own test suites that passes on a real API server without controllers or nodes must pass on ours. */

import {
  API_SERVER_PROGRAMS,
  startRealApiServer,
} from '@one-pod/simulator/internal/tests/interop/real-api-server.ts';
import { skipUnlessInstalled } from '@one-pod/simulator/internal/tests/interop/real-programs.ts';
import { expect, test } from 'vitest';
import { commandSuites, runSuite, serverFlags, source } from './command-suites.ts';
import { startOurApiServer } from './our-api-server.ts';

const suites = commandSuites();

if (suites.length === 0)
  test("kubectl's own command tests pass on our API server", ({ skip }) =>
    skip(`Couldn't find Kubernetes' source in ${source}.`));

for (const { name, usesInternet } of suites)
  test.concurrent(name, async (context) => {
    skipUnlessInstalled(context, ...API_SERVER_PROGRAMS);
    if (usesInternet) context.skip('It names a host on the internet.');
    if (name === 'run_swagger_tests')
      context.skip("It looks for Kubernetes' own API descriptions, which we don't copy.");
    const ours = await runSuite(
      name,
      await startOurApiServer([...serverFlags, '--without=scheduler,controllers,nodes']),
    );
    if (ours.passed) return;
    const real = await runSuite(name, await startRealApiServer(serverFlags));
    expect(real.passed, `It only passes on the real API server:\n${ours.output.slice(-3_000)}`).toBe(false);
    expect(
      ours.checks,
      `The real API server gets further:\n${ours.output.slice(-3_000)}`,
    ).toBeGreaterThanOrEqual(real.checks);
    context.skip(`It also fails on the real API server, after ${real.checks} checks.`);
  });
