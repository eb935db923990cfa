import { Cluster, display } from '#engine';
import { CertificateSubjectRestriction } from '../../../packages/simulator/src/apiserver/admission/on-demand/certificate-subject-restriction.ts';

const cluster = new Cluster({
  admission: { plugins: [CertificateSubjectRestriction] },
});
// From openssl req -new -subj /O=system:masters/CN=jane
const request = [
  'LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlH',
  'bk1Gc0NBUUF3S0RFWE1CVUdBMVVFQ2d3T2MzbHpkR1Z0T20xaGMz',
  'Umxjbk14RFRBTEJnTlZCQU1NQkdwaApibVV3S2pBRkJnTXJaWEFE',
  'SVFEb0krcXhETEJaNTJlY2RWaVZLYkJMa3l1anRhamo0ZWZqS0xP',
  'T3NNYU9uYUFBCk1BVUdBeXRsY0FOQkFESWFNL1IzalhkclhLL0Ja',
  'cWt2TXlIYytKZHZZNkI0MnJSSVB6dG9pWW9JR3U2M1F4QzcKc3h1',
  'N0xLMnFuZzhwc2xaMmIwaHZpMlhnQ3Q4dzVML3RSUXM9Ci0tLS0t',
  'RU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=',
].join('');
const stdin = `
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: { name: jane }
spec:
  request: ${request}
  signerName: kubernetes.io/kube-apiserver-client
  usages: [client auth]`;
display(await cluster.kubectl('create -f -', { stdin }));
