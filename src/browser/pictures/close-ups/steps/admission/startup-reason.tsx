/** Says why a group's Pods won't run, what they now need, or why we can't tell. */
import type { ComponentChildren } from 'preact';
import type { Startup } from '../../../../../explain/admission/startup/check.ts';
import type { StartFailure } from '../../../../../explain/admission/startup/start-pod.ts';
import { capitalized, code, series } from '../../../../../explain/words.ts';
import { Message, withCode } from './answer.tsx';

/** Each follows "depends on". */
const unknowns = {
  image: 'an image that we don’t know',
  command: 'a command that may need your servers or files',
  data: 'files or settings from your cluster',
  broken: 'something that also fails here without your change',
  cluster: 'your cluster’s nodes and other Pods',
};

export function StartupReason({ startups }: { startups: readonly Startup[] }): ComponentChildren {
  const [first] = startups;
  const isOne = startups.length === 1;
  if (first?.kind === 'fails') {
    const isSame = startups.every((each) => each.kind === 'fails' && each.container === first.container);
    const what = failureWords(first, isSame ? `the container ${code(first.container)}` : 'a container');
    return (
      <div>
        <p>
          <b>Won’t run.</b> {first.message && withCode(`${what}:`)}
        </p>
        {first.message ? (
          <Message text={first.message} />
        ) : (
          <p class="request-message">{withCode(`${what}.`)}</p>
        )}
        <p class="request-label">
          <code>{first.reason}</code>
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
        <p class="request-message">{withCode(series(first.needs, 'and', first.needs.length))}</p>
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

function failureWords({ exitCode, reason }: StartFailure, container: string): string {
  if (exitCode === undefined) return `The kubelet refuses ${container}`;
  if (exitCode === 0) return `${capitalized(container)} exits at once, and the kubelet keeps restarting it`;
  if (reason === 'OOMKilled') return `${capitalized(container)} needs more memory than its limit`;
  return `${capitalized(container)} exits with code ${exitCode}`;
}
