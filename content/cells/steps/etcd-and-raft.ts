import { Cluster, display } from '#engine';

const cluster = new Cluster({ etcd: { members: 3 } });
// A namespace's first Pod also needs a read from etcd.
// This dry run gets that read out of the way.
await cluster.kubectl(
  'run nginx --image nginx --dry-run=server',
);

const answer = cluster.kubectl('run nginx --image nginx');
// kubectl is waiting for its answer now.
display(await answer);

await cluster.sleep('4s');
display(cluster.pod('nginx') ? 'Stored.' : 'Not stored.');
// Term goes up with each election. Entries are the writes in
// a member's log, and Committed are those that a majority has.
// A pre-candidate has no leader, and is asking for votes.
display(await cluster.etcd.status());
