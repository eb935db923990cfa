/**
 * Extracts clues (facts about a stuck Pod, such as a missing Secret) from Kubernetes' error messages, and
 * guesses them from a container's log. A pattern's named groups become the clue's fields.
 */
import { describeUnsimulated } from '@one-pod/simulator/internal/userland/unsimulated.ts';
import { type Clue, type ClueKind, clue } from '../causes/clue.ts';
import { FULL_QUOTA } from './refusals.ts';

/** A pattern for each kind of clue. The first one that matches wins. */
type Patterns = Partial<Record<ClueKind, RegExp>>;

/** Matches runc's error for a memory limit that's too low to even create a container. */
export const INIT_OUT_OF_MEMORY = /container init was OOM-killed[^:"]*/;

const kubeletMessages: Patterns = {
  'no object': /(?<object>configmap|secret)s? "(?<name>.+?)" not found/i,
  'no key':
    /couldn't find key (?<value>\S+) in (?<object>\w+) (?:\S+\/)?(?<name>\S+)|non-existent \w+ key: (?<value2>\S+)/,
  'no host path': /hostPath type check failed: (?<value>\S+)/,
  'removed volume': /no longer supports (?<value>\w+) volumes/,
  'hook failed': /PostStartHook/,
  'out of memory': INIT_OUT_OF_MEMORY,
  'attached elsewhere':
    /(?:Multi-Attach error|Waiting for detach)(?:.*used by (?<object>pod)\(s\) (?<name>[\w.-]+))?/,
  'mount failed': /^MountVolume.* for volume "(?<value>.+?)"/,
  'root image': /runAsNonRoot and image will run as root/,
  'root user': /runAsUser breaks non-root/,
  'named user': /image has non-numeric user/,
  'no runtime': /no runtime for "(?<value>.+?)" is configured/,
  'no address': /no IP addresses available|failed to assign an IP/i,
  'pull limit': /toomanyrequests|429 Too Many/i,
  'other platform': /no match for platform|exec format error/,
  'pull denied': /pull.*(?:access denied|401 Unauthorized|403 Forbidden|unauthorized|no basic auth)/is,
  'untrusted registry': /pull.*x509/is,
  'unreachable registry': /pull.*(?:no such host|i\/o timeout|connection refused)/is,
  'no image': /pull.*(?:not found|manifest unknown)/is,
  'never pulled': /is not present with pull policy of Never/,
  'invalid image': /invalid reference format|InvalidImageName/,
  'no program': /exec: \\?"(?<value>.+?)\\?": (?:executable file not found|stat .*no such file)/,
  'folder over file':
    /error mounting \\?"\S+kubernetes\.io~\S+ to rootfs at \\?"(?<value>[^"\\]+).*not a directory/s,
  'unsafe sysctl': /forbidden sysctl: "(?<value>.+?)"/,
  'no profile': /Cannot enforce (?<value>AppArmor)|cannot load (?<value2>seccomp) profile/,
  'other system': /Failed to admit pod as the (?:OS field|`kubernetes.io\/os` label)/,
  'no room': /Node didn't have enough resource: (?<value>[^,]+)/,
  'killed by probe': /(?:Container (?<value>\S+) )?failed (?<probe>liveness|startup) probe/,
  'probe refused': /(?:(?<probe>Readiness|Liveness|Startup) )?probe failed.*connection refused/s,
  'probe status': /(?:(?<probe>Readiness|Liveness|Startup) )?probe failed.*statuscode: (?<value>\d+)/s,
  'probe failed': /Readiness probe (?:failed|errored)/,
  'node not ready': /^Node is not ready/,
  'node pressure': /node was low on resource: (?<value>[\w-]+)/,
  'disk limit': /storage usage exceeds|exceeded its local ephemeral storage|EmptyDir volume .* exceeds/,
};

const rejections: Patterns = {
  'not admitted':
    /(?<object>serviceaccount|RuntimeClass|namespace)s? "(?<name>.+?)" not found|no (?<object2>PriorityClass) with name (?<name2>\S+)/,
  'webhook denied': /webhook "(?<name>.+?)" denied the request/,
  'webhook failed': /failed calling webhook "(?<name>.+?)"/,
  patch: /unknown field ".*\$patch"|spec\.selector: Required.*containers: Required/,
  'unknown field': /unknown field "(?<field>.+?)"/,
  unquoted: /cannot unmarshal (?:number|bool) into Go struct field \w*\.(?<field>\S+) of type string/,
  quoted: /cannot unmarshal string into Go struct field \w*\.(?<field>\S+) of type (?:int|bool)/,
  'wrong type': /cannot unmarshal|cannot be handled as/,
  'pod security': /violates PodSecurity(?:.*?must set (?<value>[^ )]+))?/,
  'quota needs': /failed quota.*must specify (?<value>[\w.-]+)/,
  quota: FULL_QUOTA,
  'name taken': /already exists$/,
  forbidden: /is forbidden: User/,
  'too large to apply': /metadata\.annotations: Too long/,
  required: / is invalid: \[?(?<field>\S+): Required value/,
  'selector mismatch': /(?<field>spec\.\S*labels): Invalid value: .*`selector` does not match template/,
  'above limit':
    /(?<field>spec\.\S*requests): Invalid value: "(?<value>.+?)": must be less than or equal to (?<name>\S+) limit of (?<to>[\w.]+)/,
  'no volume': /(?<field>spec\.\S*volumeMounts\S*): Not found: "(?<value>.+?)"/,
  'invalid name':
    /(?<field>(?:spec|metadata)\.\S+): Invalid value: "(?<value>[^"]*[^a-z\d."-][^"]*)": a (?:lowercase RFC 1123|DNS-1035)/,
  invalid: / is invalid(?:: \[?(?<field>\S+): )?(?:.*?supported values: (?<value>"[^"]*"(?:, "[^"]*")*))?/,
};

/**
 * Patterns for a container's log. They only match specific errors of well-known tools, because a program can
 * print anything.
 */
const logLines: Patterns = {
  'needs a server':
    /bad address '|: NXDOMAIN|resolve host|host not found in|or service not known|no such host|connect to remote host|Failed to connect to \S+ port|dial tcp \S+: /,
  'needs Linux': new RegExp(`^sysctl: |${describeUnsimulated('')}`),
};

const spellings: Readonly<Record<string, string>> = {
  configmap: 'ConfigMap',
  namespace: 'Namespace',
  pod: 'Pod',
  secret: 'Secret',
  serviceaccount: 'ServiceAccount',
};

function match(patterns: Patterns, message: string): Clue | undefined {
  for (const [kind, pattern] of Object.entries(patterns)) {
    const result = pattern.exec(message);
    if (!result) continue;
    // Older browsers don't allow two groups with one name, so the second has a digit.
    const groups = Object.entries(result.groups ?? {}).filter(([, text]) => text);
    const { object, probe, ...rest } = Object.fromEntries(
      groups.map(([key, text]) => [key.replace(/\d/, ''), text]),
    );
    return clue(kind as ClueKind, {
      ...rest,
      ...(object && { object: spellings[object.toLowerCase()] ?? object }),
      ...(probe && { field: `${probe.toLowerCase()}Probe` }),
    });
  }
  return undefined;
}

/** Extracts a clue from the message of an Event or a Pod's status. */
export const clueIn = (message = ''): Clue | undefined => match(kubeletMessages, message);

export const clueOfRejection = (message: string): Clue => match(rejections, message) ?? clue('rejected');

/**
 * Returns kubectl's errors, without warnings and advice. Rejoins a list of invalid fields into one line, as
 * the API server sent it.
 */
export const errorsIn = (stderr: string): string[] =>
  stderr
    .replaceAll(': \n* ', ': ')
    .replaceAll('\n* ', ', ')
    .split('\n')
    .filter((line) => line && !/^Warning|^ensure CRDs/.test(line));

export function unknownKindIn(error: string): { kind: string; apiVersion: string } | undefined {
  const [, kind, apiVersion = ''] = /no matches for kind "(.*?)" in version "(.*?)"/.exec(error) ?? [];
  return kind ? { kind, apiVersion } : undefined;
}

export const isFromAdmission = (message: string): boolean => /is forbidden: |webhook "/.test(message);

/** Extracts the resource, such as `cpu`, from a HorizontalPodAutoscaler's "missing request" message. */
export const missingRequestIn = (message = ''): string | undefined =>
  /missing request for (\w+)/.exec(message)?.[1];

export function guessFromLog(line: string): Clue | undefined {
  const result = match(logLines, line);
  return result && { ...result, isGuess: true };
}
