import type { Pod, TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** nginx has its own container and a logger, plain is unchanged, and the built-in plugins ran again. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const nginx = stored(events, 'nginx');
  const plain = stored(events, 'plain');
  const names = nginx?.spec.containers.map(({ name }) => name) ?? [];
  const logger = nginx?.spec.containers.find(({ name }) => name === 'logger');
  return [
    {
      passed: names.includes('nginx') && logger?.image === 'busybox',
      words: !nginx
        ? whyNotStored(events)
        : !names.includes('nginx')
          ? `Your webhook replaced nginx’s own container with ${names.join(', ')}. Add the logger to the list instead.`
          : logger?.image === 'busybox'
            ? 'nginx has a second container, logger.'
            : 'nginx doesn’t have a container called logger with the image busybox. Add one to pod.spec.containers.',
      outcome: 'nginx gets **a second container, logger**, and plain is left without one.',
    },
    {
      passed: plain?.spec.containers.length === 1,
      words: !plain
        ? 'Your webhook rejected the Pod plain. To leave a Pod as it is, return allowed: true without a patch.'
        : plain.spec.containers.length === 1
          ? 'The Pod plain has the label logs=none, so it didn’t get a logger.'
          : 'The Pod plain got a logger, even though it has the label logs=none. Check the label first.',
    },
    {
      passed: logger?.volumeMounts !== undefined,
      words: logger?.volumeMounts
        ? 'The logger also has the service account’s token, which you didn’t add. The built-in plugins ran again after your patch.'
        : 'Once there’s a logger, the built-in plugins run again and give it the service account’s token.',
    },
  ];
}

/** The first stored version of a Pod. */
function stored(events: readonly TraceEvent[], name: string): Pod | undefined {
  const put = events.find(
    (event) => event.kind === 'etcd.put' && event.data.key === `/registry/pods/default/${name}`,
  );
  return put?.kind === 'etcd.put' ? (put.data.value as Pod) : undefined;
}

function whyNotStored(events: readonly TraceEvent[]): string {
  return events.some(({ kind }) => kind === 'admission.failed')
    ? 'Your webhook failed, so nginx wasn’t created. It can’t change the Pod directly. Change the copy that patched() gives you.'
    : 'Your webhook rejected nginx. Return allowed: true.';
}
