import { Cluster, display } from '#engine';
import { CertificateApproval } from '../../../packages/simulator/src/apiserver/admission/on-demand/certificate-approval.ts';

const cluster = new Cluster({
  admission: { plugins: [CertificateApproval] },
});
// From openssl req -new -subj /CN=jane
const request = [
  'LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlH',
  'T01FSUNBUUF3RHpFTk1Bc0dBMVVFQXd3RWFtRnVaVEFxTUFVR0F5',
  'dGxjQU1oQUwxZHJkS0tBUzI3UXBsYgpFNmMyUTVUeEdWdnFHdTdQ',
  'SzBiOVp1YS9QaGt1b0FBd0JRWURLMlZ3QTBFQWRKYmhCa2R5RWor',
  'RFpoWTg2dnV6CmhySmFhOGp4OEZaTDRGRFdnMTBSZ1FaWUVWUDNZ',
  'SDdVdy9FRWQ4WThQL2hVWW5iOGVzMkZPelNBQk1qbi9pU0EKQVE9',
  'PQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K',
].join('');
await cluster.create({
  apiVersion: 'certificates.k8s.io/v1',
  kind: 'CertificateSigningRequest',
  metadata: { name: 'jane' },
  spec: {
    request,
    signerName: 'kubernetes.io/kube-apiserver-client',
    usages: ['client auth'],
  },
});
const rules = '--verb get,update,patch --resource csr';
await cluster.kubectl(
  `create clusterrole csr ${rules},csr/approval`,
);
await cluster.kubectl(
  'create clusterrolebinding bob --clusterrole csr --user bob',
);
display(
  await cluster.kubectl('certificate approve jane --as bob'),
);
