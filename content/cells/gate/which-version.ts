import { Cluster, display } from '#engine';

const cluster = new Cluster();
const pods: Record<string, [string[], string[]]> = {
  one: [['nginx:1.29'], []],
  two: [['nginx'], []],
  three: [['nginx:latest'], []],
  four: [['registry.example.com:5000/nginx'], []],
  five: [
    ['registry.example.com:5000/nginx:1.29', 'busybox'],
    [],
  ],
  six: [['nginx:1.29'], ['busybox:latest']],
};
if (await kubectl('apply -f policy.yaml'))
  for (const [name, [images, inits]] of Object.entries(pods)) {
    const spec = {
      containers: images.map((image, index) => ({
        name: `c${index}`,
        image,
      })),
      initContainers: inits.map((image) => ({
        name: 'init',
        image,
      })),
    };
    const { status, body } = await cluster.request({
      method: 'POST',
      path: '/api/v1/namespaces/default/pods',
      body: {
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name },
        spec,
      },
    });
    const { message = 'created' } = body as {
      message?: string;
    };
    const all = [
      ...images,
      ...inits.map((one) => `init ${one}`),
    ];
    display(
      `${name} (${all.join(', ')}): ${status} ${message}`,
    );
  }

async function kubectl(command: string): Promise<boolean> {
  const { stdout, stderr, exitCode } =
    await cluster.kubectl(command);
  display(`$ kubectl ${command}\n${stdout}${stderr}`.trim());
  return exitCode === 0;
}
