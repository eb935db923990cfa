/** Step 18's close-up for version 1 embeds (/embed/NAME/). Its program, controls and goal must not change. */
import type { CloseUp } from '../close-up.ts';
import { Choice, optionsOf, Switch } from '../kit/controls.tsx';
import type { Facts } from '../steps/cni-add/facts.ts';
import { closeUp as current } from '../steps/cni-add.tsx';

const tools = optionsOf('curl', 'ping');
const images = optionsOf('nginx', 'nginx:typo');

export const closeUp: CloseUp<Facts> = {
  ...current,
  program: 'node/cable.ts',
  settings: undefined,
  Controls: () => (
    <>
      <Choice setting="image" label="image" options={images} />
      <Choice setting="tool" label="send" options={tools} />
      <Switch setting="pluggedIn" label="plugged in" />
    </>
  ),
  goals: [
    {
      text: 'Get an answer without nginx.',
      isMet: ({ packet, container }) => packet?.outcome === 'answered' && container === undefined,
      finding: 'The address works without any container.',
      hint({ packet }) {
        if (packet?.outcome === 'lost') return 'Without the cable, nothing gets there.';
        if (packet?.outcome === 'refused') return 'It got there, but curl needs a server.';
        return packet && packet.port === undefined ? 'nginx is running. Did the answer need it?' : undefined;
      },
    },
  ],
};
