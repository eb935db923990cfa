/** Step 19's stops: completing the image's name, applying the pull policy, and the pull, if there is one. */
import { formatCount } from '../../../../../explain/wording/format-count.ts';
import type { Stop } from '../../close-up.ts';
import { Name } from '../../kit/text.tsx';
import { isLayerCached } from './contents.ts';
import type { Facts } from './facts.ts';

export function stops(facts: Facts): Stop[] {
  const { name, server, policy, requests, digest, layers, error } = facts;
  const downloads = layers.filter((layer) => !isLayerCached(layer));
  const typed: Stop = { name: 'Typed', caption: 'The Pod only says which image it wants.', shows: name };
  if (facts.isNameInvalid)
    return [
      typed,
      {
        name: 'Error',
        caption: 'That isn’t a valid image name, so the kubelet asks for no pull.',
        shows: error,
      },
    ];
  const isDefault = name.some(({ role, author }) => role === 'server' && author !== 'you');
  const named: Stop = {
    name: 'Name',
    caption: isDefault
      ? 'The name has no server, so containerd fills in docker.io, Docker Hub.'
      : 'This name starts with the server to ask.',
    seconds: 2.4,
  };
  const source = isDefault ? 'Docker Hub, since the name has no server' : `${server}, as the name says`;
  const decided: Stop = {
    name: 'Policy',
    caption: describePolicy(facts),
    shows: [policy, requests > 0, downloads.length === layers.length],
  };
  if (requests === 0 && (!error || policy === 'Never')) return [typed, named, decided];
  const secret = `the Secret ${facts.secret}`;
  const failed = (
    <>
      containerd asks {server}
      {facts.secret ? ` with ${secret}` : error?.includes('no basic auth') && ' without a login'}, and{' '}
      <Name tone="bad">the pull fails</Name>.
    </>
  );
  const login = facts.secret ? `logs in with ${secret}, and ` : '';
  const answer = digest
    ? `containerd ${login}asks the registry for the image’s digest, its unique ID.`
    : `containerd asks ${server}, but has that image already, so it downloads nothing.`;
  const isLastStop = downloads.length === 0;
  const asked: Stop = {
    name: 'Ask',
    caption: error && isLastStop ? failed : answer,
    shows: [digest, error],
    seconds: 2.2,
  };
  if (isLastStop) return [typed, named, decided, asked];
  const unpacked = facts.isMadeUp
    ? `The image is from ${source}. We made up its contents.`
    : facts.secret
      ? `With ${secret}, containerd gets the image from ${server}, and unpacks it.`
      : `containerd unpacks the image. It’s from ${source}.`;
  const cachedCount = layers.length - downloads.length;
  const downloaded =
    cachedCount > 0
      ? `${facts.node} has ${cachedCount} of the ${layers.length} layers from another image, so containerd downloads only ${downloads.length}.`
      : `containerd downloads ${formatCount(downloads.length, 'layer')} from ${server}.`;
  return [
    typed,
    named,
    decided,
    asked,
    { name: 'Download', caption: downloaded, shows: layers, seconds: 2.4 },
    {
      name: 'Unpack',
      caption: error ? failed : unpacked,
      seconds: 1.6,
    },
  ];
}

function describePolicy({ node, version, policy, requests, error }: Facts): string {
  if (policy === 'Always' && version === 'latest')
    return 'The tag “latest” makes Always the default: the node must ask.';
  if (policy === 'Always') return 'With the pull policy Always, the node has to ask.';
  if (requests === 0 && !error) return `${node} has this image, and may use it without asking any server.`;
  return policy === 'Never'
    ? `${node} lacks this image, and may not ask for it.`
    : `${node} lacks this image, so it has to ask.`;
}
