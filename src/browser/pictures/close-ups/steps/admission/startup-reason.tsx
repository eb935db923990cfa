/**
 * Explains the result of starting a group of mutated Pods: how they break, what they now need, or why we
 * can't tell.
 */
import type { ComponentChildren } from 'preact';
import type { SelectorLoss } from '../../../../../explain/admission/selector-losses.ts';
import type { StartupDoubt, StartupResult } from '../../../../../explain/admission/startup/check.ts';
import type { StartFailure } from '../../../../../explain/admission/startup/start-failure.ts';
import { capitalized, code, formatList, formatNamed } from '../../../../../explain/words.ts';
import { TextWithCode } from '../../../../base/code/text-with-code.tsx';
import { Message } from './answer.tsx';
import { formatSymptom } from './startups.ts';

/** The reasons why a Pod can't be checked. Each completes "Whether it runs depends on …". */
const unknowns: Readonly<Record<StartupDoubt, string>> = {
  image: 'an image that we don’t know',
  command: 'a command that may need your servers or files',
  data: 'files or settings from your cluster',
  broken: 'something that also fails here without your change',
  cluster: 'your cluster’s nodes and other Pods',
  slow: 'what happens after ten minutes, which is as long as we watch',
  memory: 'how much memory the real program needs',
};

export function StartupReason({ startups }: { startups: readonly StartupResult[] }): ComponentChildren {
  const [first] = startups;
  const isOne = startups.length === 1;
  if (first?.kind === 'fails') {
    const isSame = startups.every((each) => each.kind === 'fails' && each.container === first.container);
    const what = describeFailure(first, isSame ? `the container ${code(first.container)}` : 'a container');
    return (
      <div>
        <p>
          <b>{capitalized(formatSymptom(first.symptom))}.</b>{' '}
          {first.message && <TextWithCode of={`${what}:`} />}
        </p>
        {first.message ? (
          <Message text={first.message} />
        ) : (
          <p class="request-message">
            <TextWithCode of={`${what}.`} />
          </p>
        )}
        <p class="request-label">
          <TextWithCode of={adviceFor(first) ?? code(first.reason)} />
        </p>
      </div>
    );
  }
  if (first?.kind === 'needs')
    return (
      <div>
        <p>
          {isOne ? 'This Pod' : 'Each Pod'} <b>now needs</b>
        </p>
        <p class="request-message">
          <TextWithCode of={formatList(first.needs, 'and', first.needs.length)} />
        </p>
      </div>
    );
  const causes = new Set(startups.flatMap((each) => (each.kind === 'unknown' ? unknowns[each.why] : [])));
  return (
    first && (
      <div>
        <p>
          <b>Changed, but we can’t check {isOne ? 'it' : 'them'}.</b>
        </p>
        <p class="request-label">
          Whether {isOne ? 'it runs' : 'they run'} depends on {[...causes].join(', or on ')}.
        </p>
      </div>
    )
  );
}

function describeFailure(
  { cause, symptom, exitCode, probe, limit, hiddenProgram }: StartFailure,
  container: string,
): string {
  const subject = capitalized(container);
  if (limit) return `No container can start with a memory limit of ${code(limit)}`;
  if (hiddenProgram) return `${subject} can’t start, because a mount hides ${code(hiddenProgram)}`;
  if (probe) return `${subject} fails its ${probe} probe`;
  if (cause === 'hook failed') return `${subject} is killed by its postStart hook`;
  if (symptom === 'init') return `${subject} never exits, so the containers after it never start`;
  if (symptom === 'unfinished') return `${subject} keeps running after the Pod’s work is done`;
  if (symptom === 'stopped') return 'The kubelet ends the Pod';
  if (exitCode === undefined) return `The kubelet refuses ${container}`;
  if (exitCode === 0) return `${subject} exits, and the kubelet starts it again`;
  if (cause === 'out of memory') return `${subject} needs more memory than its limit`;
  return `${subject} exits with code ${exitCode}`;
}

function adviceFor({ symptom, limit = '', hiddenProgram }: StartFailure): string | undefined {
  if (hiddenProgram) return 'Mount the volume at a folder that the image doesn’t use.';
  if (/^\d+m$/.test(limit))
    return `${code(limit)} means ${Number.parseInt(limit, 10) / 1_000} bytes. For mebibytes, write ${code(limit.replace('m', 'Mi'))}.`;
  if (/^\d+$/.test(limit)) return 'A number without a unit, such as `Mi`, counts bytes.';
  if (symptom === 'init') return 'If it’s a sidecar, give it `restartPolicy: Always`.';
  if (symptom === 'unfinished')
    return 'If it’s a sidecar, put it in `initContainers`, with `restartPolicy: Always`.';
  return undefined;
}

export function LossReason({ kind, name, labels, isOutdated }: SelectorLoss): ComponentChildren {
  const effect =
    kind === 'Service'
      ? `The Service ${code(name)} no longer selects the Pod, and sends it no traffic.`
      : isOutdated
        ? `The ${kind} takes the Pod for an old version, and keeps replacing it.`
        : `The ${kind} no longer recognizes the Pod, and ${kind === 'StatefulSet' ? 'can’t create another with the same name' : 'keeps creating more'}.`;
  return (
    <div>
      <p>
        <b>Loses its {kind === 'Service' ? kind : 'controller'},</b>{' '}
        <TextWithCode of={`because of the change to ${formatNamed('label', labels)}:`} />
      </p>
      <p class="request-message">
        <TextWithCode of={effect} />
      </p>
    </div>
  );
}

export const LostSettingsReason = ({ settings }: { settings: readonly string[] }): ComponentChildren => (
  <div>
    <p>
      <b>Loses</b>
    </p>
    <p class="request-message">
      <TextWithCode of={formatList(settings, 'and', 3)} />
    </p>
    {settings.some((setting) => setting.startsWith('the toleration')) && (
      <p class="request-label">Without its toleration, a Pod no longer fits on a node with that taint.</p>
    )}
  </div>
);
