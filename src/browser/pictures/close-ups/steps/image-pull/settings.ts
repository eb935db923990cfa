/** Where step 19's controls write their values. */
import { combineSwitches } from '../../places/combine-switches.ts';
import { flag, flagSwitch } from '../../places/command.ts';
import { lines } from '../../places/lines.ts';
import { property } from '../../places/literal.ts';
import { type Places, unmarked } from '../../places/place.ts';

const SECRET = `await cluster.kubectl(
  'create secret docker-registry shop-login' +
    ' --docker-server private.example.com' +
    ' --docker-username me --docker-password open-sesame',
);`;
const NAMES_SECRET = `--overrides '{"spec":{"imagePullSecrets":[{"name":"shop-login"}]}}'`;

export const settings: Places = {
  image: flag('run nginx', '--image'),
  onNode: unmarked(property('images: {', 'node-1')),
  hasLogin: unmarked(
    combineSwitches(lines(SECRET, { before: "kubectl('run " }), flagSwitch('run nginx', NAMES_SECRET)),
  ),
};
