import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', settled: true });

const script = `
  # The route to your Pod names the node's end of the cable.
  ip route | grep veth
  cable=$(ip route | grep -o 'veth[0-9a-f]*')

  # Plug it in (up) or unplug it (down), and call the Pod.
  ip link set $cable up
  curl -sSI 10.244.1.2 | head -n 2
`;
display(await cluster.ssh('node-1', script));
display(await cluster.kubectl('get pods'));
