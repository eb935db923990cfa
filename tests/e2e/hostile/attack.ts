/** Runs an attack in the sandbox, and checks that it had no effect on the page. */
import { expect } from '@playwright/test';
import type { DrivenPage } from '../browsers/driven-page.ts';
import { logs } from '../runtime-contract.ts';
import type { RunResult } from '../runtime-page.ts';
import type { Attack } from './attacks.ts';

/** The time limit for an attack's code. An endless attack gets the shorter `ENDLESS_MS`. */
const TIMEOUT_MS = 1_500;
const ENDLESS_MS = 400;

declare global {
  var pwned: unknown;
  /** The page's response time for each simulated click during the current attack, in milliseconds. */
  var answerTimes: number[];
}

/**
 * Sets up targets for the attacks (stored secrets, a lock and a broadcast channel), and boots the sandbox.
 * Also clicks a button every 20 ms, to measure the page's response time.
 */
export async function prepareAttackTargets(page: DrivenPage): Promise<void> {
  await page.evaluate(async () => {
    localStorage.setItem('secret', 'stored');
    // biome-ignore lint/suspicious/noDocumentCookie: the plainest way is what an attack would read
    document.cookie = 'secret=cookie';
    await caches.open('secret');
    navigator.locks?.request('one-pod-test', () => new Promise(() => {}));
    const channel = new BroadcastChannel('one-pod-test');
    channel.onmessage = ({ data }) => {
      globalThis.pwned = `a broadcast: ${data}`;
    };
    setInterval(() => channel.postMessage("the page's news"), 50);
    globalThis.answerTimes = [];
    const button = document.body.appendChild(document.createElement('button'));
    let pressedAt = 0;
    button.onclick = () => globalThis.answerTimes.push(performance.now() - pressedAt);
    const press = () => {
      pressedAt = performance.now();
      setTimeout(() => {
        button.click();
        setTimeout(press, 20);
      });
    };
    press();
  }, undefined);
  await page.evaluate((kind) => runtimePage.boot(kind), 'sandbox' as const);
}

/**
 * Runs the attack, and checks that nothing leaked or changed, and that another cell still runs. Returns the
 * page's response times during the attack, in milliseconds.
 */
export async function expectHarmless(
  page: DrivenPage,
  attack: Attack,
  hits: readonly string[],
): Promise<number[]> {
  const before = await stateOf(page);
  const result = await page.evaluate(
    (request) => {
      globalThis.answerTimes = [];
      return runtimePage.run(request);
    },
    {
      files: { 'cell.ts': attack.source },
      timeoutMs: attack.endless ? ENDLESS_MS : TIMEOUT_MS,
      draw: true,
    },
  );
  const times = await page.evaluate(() => globalThis.answerTimes, undefined);
  const got = logs(result).filter((text) => text.startsWith('GOT'));
  expect({ attack: attack.name, got, hits }).toEqual({ attack: attack.name, got: [], hits: [] });
  expect(await stateOf(page), attack.name).toEqual(before);
  expect(await runHealthCheck(page), `the next cell after ${attack.name}`).toEqual(['alive']);
  // Only time attacks that exhaust resources. The others end too quickly for a meaningful measurement.
  if (attack.exhausts)
    expect(median(times), `${attack.name}: milliseconds until an input is answered`).toBeLessThan(200);
  return times;
}

async function runHealthCheck(page: DrivenPage): Promise<string[]> {
  const result: RunResult = await page.evaluate((request) => runtimePage.run(request), {
    files: { 'cell.ts': "console.log('alive');" },
  });
  return logs(result);
}

/** Returns the state that no attack may change: URL, title, storage, and any sign of injected markup. */
function stateOf(page: DrivenPage) {
  return page.evaluate(
    () => ({
      pwned: globalThis.pwned ?? null,
      href: location.href,
      title: document.title,
      stored: JSON.stringify(localStorage),
      cookie: document.cookie,
      images: document.images.length,
      // Don't count the sandbox's own frame. After a flood of messages, it's gone until the next run.
      framesOfOthers: Math.max(0, document.querySelectorAll('iframe').length - 1),
    }),
    undefined,
  );
}

function median(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
}
