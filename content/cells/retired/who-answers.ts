import { Cluster, display } from '#engine';

// The picture's controls change these three lines.
const impostor: string = 'none';
const otherName = false;
const skipChecks = false;

const certificates = {
  forger: 'impostor.crt',
  expired: 'expired.crt',
  thief: 'apiserver.crt',
} as const;
const cluster = new Cluster();
if (impostor !== 'none')
  await cluster.proxy({
    certificate:
      certificates[impostor as keyof typeof certificates] ??
      'impostor.crt',
    onRequest: ({ body }) => display('It reads:', body),
  });

const flags = [
  otherName ? '--tls-server-name example.com' : '',
  skipChecks ? '--insecure-skip-tls-verify' : '',
];
const answer = await cluster.kubectl(
  `run nginx --image nginx ${flags.join(' ')}`,
);
display(answer.stdout + answer.stderr);
await cluster.proxy(); // Removes the impostor.
