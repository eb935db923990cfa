/** The number of a textbook step, from 1 to 23. The steps' titles are in trace/steps.ts. */
export type Step =
  1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9 | 10 | 11 | 12 | 13 | 14 | 15 | 16 | 17 | 18 | 19 | 20 | 21 | 22 | 23;

/** The textbook's steps by name. After `sim.step = STEP.runc`, a process's trace events belong to step 21. */
export const STEP = {
  commandLine: 1,
  kubeconfig: 2,
  tcpAndTls: 3,
  post: 4,
  authentication: 5,
  authorization: 6,
  mutatingAdmission: 7,
  defaultingAndValidation: 8,
  validatingAdmission: 9,
  etcd: 10,
  created: 11,
  watch: 12,
  filter: 13,
  score: 14,
  bind: 15,
  syncPod: 16,
  runPodSandbox: 17,
  cniAdd: 18,
  imagePull: 19,
  createContainer: 20,
  runc: 21,
  pleg: 22,
  statusPatch: 23,
} as const;
