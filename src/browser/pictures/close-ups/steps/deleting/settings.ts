/** Locates the fields in the lesson's pod.yaml that the Pod deletion picture's controls change. */
import { field } from '../../places/field.ts';
import { mapPlace, type Places } from '../../places/place.ts';

const FILE = 'pod.yaml';
const CONTAINER = 'spec.containers.0';
const TRAP = /trap (?:'([^']*)'|"([^"]*)"|(\w+)) (?:SIG)?TERM *[;\n]\s*/;

export const settings: Places = {
  handler: mapPlace(
    field(FILE, `${CONTAINER}.command.2`),
    (script) => TRAP.exec(`${script}`)?.slice(1).join('') ?? (`${script}`.includes('trap ') ? undefined : ''),
    (handler, script) => `${handler && `trap '${handler}' TERM; `}${`${script}`.replace(TRAP, '')}`,
  ),
  // The API server rejects a `sleep` action that's longer than the grace period, so this hook runs a command.
  preStopSeconds: mapPlace(
    field(FILE, `${CONTAINER}.lifecycle.preStop.exec.command`, { absent: [], within: 'preStop' }),
    (command) => (`${command}` === '' ? 0 : Number(/^sleep,([\d.]+)$/.exec(`${command}`)?.[1]) || undefined),
    (seconds) => (seconds ? ['sleep', `${seconds}`] : []),
  ),
  graceSeconds: field(FILE, 'spec.terminationGracePeriodSeconds'),
};
