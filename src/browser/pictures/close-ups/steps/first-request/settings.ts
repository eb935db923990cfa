/** Step 24's controls write fields of the three Pods, and the port in the client's request. */

import { combineSwitches } from '../../places/combine-switches.ts';
import { between } from '../../places/command.ts';
import { block } from '../../places/field.ts';
import { mapPlace, type Place, type Places, unmarked } from '../../places/place.ts';

const sleeps = (name: string): Place =>
  block('pods.yaml', 'spec.containers.0.command', '[sleep, 1d]', { name });

const probe = (name: string): Place =>
  block('pods.yaml', 'spec.containers.0.readinessProbe', '{ tcpSocket: { port: 80 }, periodSeconds: 1 }', {
    name,
  });

export const settings: Places = {
  web1Sleeps: sleeps('web-1'),
  web2Sleeps: sleeps('web-2'),
  web3Sleeps: sleeps('web-3'),
  hasProbe: unmarked(combineSwitches(probe('web-1'), probe('web-2'), probe('web-3'))),
  port: mapPlace(between(' web:'), (port) => Number(port) || undefined, String),
};
