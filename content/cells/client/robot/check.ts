import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

const robot = 'system:serviceaccount:ci:robot';

/** The last command has made web in ci, and the server took it for the robot's. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  if (events.some((event) => event.kind === 'handshake.failed'))
    return [
      { passed: false, words: "kubectl rejected the server's certificate. The cluster's CA is in ca.crt." },
    ];
  const sent = events
    .flatMap((event) =>
      event.kind === 'request.sent' && event.data.method === 'POST' && /\/pods$/.test(event.data.path)
        ? [event.data]
        : [],
    )
    .at(-1);
  if (!sent) return [{ passed: false, words: unsent(events) }];
  const answer = events.flatMap((event) =>
    event.kind === 'request.audited' &&
    event.data.request === sent.request &&
    event.data.stage === 'ResponseComplete'
      ? [event.data]
      : [],
  )[0];
  const namespace = sent.path.split('/').at(-2);
  const isRobot = answer?.user === robot;
  const isMade = answer?.code === 201 && namespace === 'ci';
  return [
    {
      passed: isRobot,
      words: isRobot
        ? 'The API server saw that the request came from robot.'
        : `The request came from ${answer?.user}. The command should use the robot's token.`,
    },
    {
      passed: isMade,
      words: isMade
        ? 'The Pod web is in the ci namespace.'
        : `kubectl tried to create the Pod in the namespace ${namespace}. The robot is only allowed to work in ci.`,
      outcome: 'kubectl creates the Pod in ci **as robot**.',
    },
  ];
}

/** Why kubectl has sent nothing. */
function unsent(events: readonly TraceEvent[]): string {
  const finished = events.filter((event) => event.kind === 'command.finished').at(-1);
  const { stdout = '', stderr = '' } = finished?.kind === 'command.finished' ? finished.data : {};
  if (stderr.includes('error loading config file'))
    return "kubectl couldn't read the file. Its error says why.";
  if (/context was not found|context .* does not exist/.test(stderr))
    return "current-context names a context that isn't in the file.";
  if (stdout.includes('Username'))
    return "kubectl asked for a username and a password, because the context names a user that isn't in the file.";
  const loaded = events.filter((event) => event.kind === 'kubeconfig.loaded').at(-1);
  const context = loaded?.kind === 'kubeconfig.loaded' ? loaded.data.context : '';
  return context
    ? `kubectl tried to reach a server on your own machine, because the context ${context} names a cluster that isn't in the file.`
    : "kubectl tried to reach a server on your own machine, because the file doesn't say which context to use.";
}
