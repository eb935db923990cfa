import { Cluster, display } from '#engine';
import { CertificateSigning } from '../../../packages/simulator/src/apiserver/admission/on-demand/certificate-signing.ts';

const cluster = new Cluster({
  admission: { plugins: [CertificateSigning] },
});
// From openssl req -new -subj /CN=jane
const request = [
  'LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlH',
  'T01FSUNBUUF3RHpFTk1Bc0dBMVVFQXd3RWFtRnVaVEFxTUFVR0F5',
  'dGxjQU1oQUoyYndab09iUFJyNzFKMwpIUGJYbVhtdDB4TGJuSDlZ',
  'SHlFZkVCb0pjaU9Zb0FBd0JRWURLMlZ3QTBFQS9MdGwzZ09aM05Q',
  'VjlKT3hMeHNjCjJpZGVEdENOYzA3cG1TMytFeGI1L21UWlQxRC9D',
  'dHo3NUNDVWF3MFZGRDN2ck9OLzZPWDNZa3lCY3VydE0vVC8KQmc9',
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
  `create clusterrole csr ${rules},csr/status`,
);
await cluster.kubectl(
  'create clusterrolebinding bob --clusterrole csr --user bob',
);
const conditions = [{ type: 'Failed', status: 'True' }];
const patch = JSON.stringify({ status: { conditions } });
const command = 'patch csr jane --subresource status';
display(
  await cluster.kubectl(`${command} --as bob -p '${patch}'`),
);
