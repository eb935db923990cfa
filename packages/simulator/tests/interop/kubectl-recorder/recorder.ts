/** Replays kubectl's recordings for `npm run record`. The real kubectl gets the recorded responses, so no API server runs. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  normalizeFile,
  normalizeStderr,
  normalizeStdout,
  sortIfUnordered,
} from '../../golden/adapters/kubectl/normalize.ts';
import { normalizeRequest } from '../../golden/adapters/kubectl/recorded-server.ts';
import type { KubectlCase } from '../../golden/adapters/kubectl/recording.ts';
import { firstDifference } from '../../golden/difference.ts';
import { ensurePrograms } from '../programs/build.ts';
import type { CaseResult, Recorder, ReplayOutcome } from '../record/recorder.ts';
import { KubectlHome } from './home.ts';
import { createKeys } from './keys.ts';
import { PlaybackServer } from './playback-server.ts';

interface Setup {
  readonly server: PlaybackServer;
  readonly home: KubectlHome;
  readonly version: string;
}

export function kubectlRecorder(): Recorder {
  let setup: Setup | undefined;
  return {
    reads: (content) => ['group', 'kubectl', 'cases'].every((key) => key in content),
    prepare: () => ensurePrograms(['kubectl']),
    async replay(content, only) {
      setup ??= await setUp();
      const cases = [...(content as { cases: KubectlCase[] }).cases];
      const results: CaseResult[] = [];
      for (const [index, recorded] of cases.entries()) {
        if (only && recorded.name !== only) continue;
        const [outcome, renewed = recorded] = await replayCase(recorded, setup);
        results.push({ ...outcome, name: recorded.name });
        cases[index] = renewed;
      }
      return {
        kubernetes: setup.version,
        results,
        renewed: { ...content, ...(!only && { kubectl: setup.version }), cases },
      };
    },
  };
}

async function setUp(): Promise<Setup> {
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-kubectl-'));
  const keys = await createKeys(folder);
  const server = new PlaybackServer();
  await server.listen(keys);
  const home = await KubectlHome.create(folder, keys);
  const { stdout } = await home.run({ argv: ['kubectl', 'version', '--client', '-o', 'json'] });
  return { server, home, version: JSON.parse(stdout).clientVersion.gitVersion };
}

async function replayCase(
  recorded: KubectlCase,
  setup: Setup,
  retries = 2,
): Promise<[ReplayOutcome, KubectlCase?]> {
  const why = whyUnplayable(recorded);
  if (why) return [{ is: 'unplayed', why }];
  const real = await run(recorded, setup);
  const inRequests = firstDifference(normalizeRequests(recorded), normalizeRequests(real), 'requests');
  // When a watch ends, kubectl's last request and its last log line can depend on a race.
  const retry = () => replayCase(recorded, setup, retries - 1);
  if (inRequests && retries > 0) return retry();
  if (inRequests)
    return [
      {
        is: 'unplayed',
        why: `Its requests differ, so it needs new responses: ${JSON.stringify(inRequests)}`,
      },
    ];
  const renewed = { ...real, requests: recorded.requests ?? [] };
  if (recorded.exitCode === undefined) return [{ is: 'new' }, renewed];
  const difference = firstDifference(normalizeResult(recorded), normalizeResult(real));
  if (difference && retries > 0) return retry();
  return difference ? [{ is: 'different', difference }, renewed] : [{ is: 'equal' }];
}

function whyUnplayable({ requests = [], env, argv, stderr = '' }: KubectlCase): string | undefined {
  if (stderr.includes('X-From-Cache')) return "It prints a cached response that wasn't recorded.";
  if (argv.includes('explain') && requests.some(({ path }) => path.startsWith('/openapi/')))
    return "It needs the real OpenAPI document, which isn't in the recordings.";
  if (argv.some((word) => word.includes('http://127.0.0.1:6443')))
    return "It needs a Go server's answer to plain HTTP on a TLS port.";
  if (requests.some(({ status }) => status === 101)) return "Its WebSocket's frames weren't recorded.";
  return env?.KUBERNETES_SERVICE_HOST && "It depends on a Pod's files in /var/run.";
}

async function run(recorded: KubectlCase, { server, home }: Setup): Promise<KubectlCase> {
  const { discoveryCacheWarm, openapiCacheWarm, signal, filesAfter } = recorded;
  home.prepare({
    ...recorded,
    ...(openapiCacheWarm ? { cache: 'openapi' } : !discoveryCacheWarm && { cache: 'cold' }),
  });
  server.begin(recorded);
  const now = new Date().toISOString();
  const result = await home.run({
    ...recorded,
    ...(signal && { interruptAfter: Number(/[\d.]+/.exec(signal)) }),
  });
  return {
    ...recorded,
    ...result,
    now: printsAges(recorded) ? now : (recorded.now ?? now),
    requests: server.requests,
    ...(filesAfter && { filesAfter: home.changedFiles() }),
  };
}

/** Normalizes a case's requests for comparison. Drops cache headers such as `If-None-Match`. */
const normalizeRequests = (each: KubectlCase) =>
  sortIfUnordered(
    (each.requests ?? [])
      .map(normalizeRequest)
      .map((request) => ({ ...request, headers: request.headers.filter((line) => !line.startsWith('if-')) })),
    'requests',
    each,
  );

/** Whether the command prints ages. They can't be compared, because kubectl uses the real clock. */
const printsAges = ({ argv }: KubectlCase): boolean => argv.includes('describe') || argv.includes('events');

const withoutAges = (text: string): string =>
  text.replace(/\b(\d+[smhdy])+\b|<invalid>/g, 'AGE').replace(/ +/g, ' ');

const normalizeResult = (each: KubectlCase): object => ({
  stderr: normalizeStderr(each.stderr, each),
  stdout: normalizeStdout(printsAges(each) ? withoutAges(each.stdout) : each.stdout, each),
  exitCode: each.exitCode,
  files: Object.fromEntries(
    Object.entries(each.filesAfter ?? {}).map(([name, text]) => [name, normalizeFile(text)]),
  ),
});
