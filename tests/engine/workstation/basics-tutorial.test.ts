/** Runs the commands of kubernetes.io/docs/tutorials/kubernetes-basics at the book's prompt. */
import { beforeAll, expect, test } from 'vitest';
import { Cluster } from '#engine';
import { readPasted } from '../../browser/state/terminal/read-pasted.ts';

const EXPORT_POD = `export POD_NAME="$(kubectl get pods -o go-template --template '{{range .items}}{{.metadata.name}}{{"\\n"}}{{end}}')"`;
const EXPORT_PORT = `export NODE_PORT="$(kubectl get services/kubernetes-bootcamp -o go-template='{{(index .spec.ports 0).nodePort}}')"`;
const CURL_NODE = 'curl http://"$(minikube ip):$NODE_PORT"';
const CURL_POD = 'curl http://localhost:8001/api/v1/namespaces/default/pods/$POD_NAME:8080/proxy/';
const EXPOSE = 'kubectl expose deployment/kubernetes-bootcamp --type="NodePort" --port 8080';
const hello = (version: number): RegExp =>
  new RegExp(`^Hello Kubernetes bootcamp! \\| Running on: kubernetes-bootcamp-\\S+ \\| v=${version}\n$`);

/** Each command, its expected output, and how many seconds to wait afterward. */
const tutorial: readonly (readonly [line: string, prints: RegExp, seconds?: number])[] = [
  // Create a cluster
  ['minikube start', /cluster is running/],
  ['minikube status', /cluster is running/],
  // Deploy an app
  ['kubectl version', /Server Version: v1/],
  ['kubectl get nodes', /node-1 +Ready/],
  [
    'kubectl create deployment kubernetes-bootcamp --image=gcr.io/google-samples/kubernetes-bootcamp:v1',
    /created/,
    20,
  ],
  ['kubectl get deployments', /kubernetes-bootcamp +1\/1/],
  ['curl http://localhost:8001/version', /^curl: \(7\) Failed to connect to localhost port 8001/],
  ['kubectl proxy', /^Starting to serve on 127\.0\.0\.1:8001\n/],
  ['curl http://localhost:8001/version', /"gitVersion": "v1/],
  [EXPORT_POD, /^$/],
  ['echo Name of the Pod: $POD_NAME', /^Name of the Pod: kubernetes-bootcamp-\S+\n$/],
  [CURL_POD, hello(1)],
  // Explore your app
  ['kubectl get pods', /1\/1 +Running/],
  ['kubectl describe pods', /Image: +gcr\.io\/google-samples\/kubernetes-bootcamp:v1/],
  ['kubectl proxy &', /^Starting to serve on 127\.0\.0\.1:8001\n/],
  [CURL_POD, hello(1)],
  ['kubectl logs "$POD_NAME"', /^Kubernetes Bootcamp App Started At/],
  ['kubectl exec "$POD_NAME" -- env', /^HOSTNAME=kubernetes-bootcamp/m],
  [
    'kubectl exec -ti $POD_NAME -- bash',
    /^root@kubernetes-bootcamp-\S+:\/# cat server.js\n[\s\S]*Hello Kubernetes bootcamp![\s\S]*# curl http:\/\/localhost:8080\nHello Kubernetes bootcamp! .*\n.*# exit\nexit\n$/,
  ],
  // Expose your app
  ['kubectl get services', /^kubernetes +ClusterIP/m],
  [EXPOSE, /exposed/, 1],
  ['kubectl describe services/kubernetes-bootcamp', /NodePort: +<unset> +3\d{4}\/TCP/],
  [EXPORT_PORT, /^$/],
  ['echo "NODE_PORT=$NODE_PORT"', /^NODE_PORT=3\d{4}\n$/],
  [CURL_NODE, hello(1)],
  ['curl $(minikube service kubernetes-bootcamp --url)', hello(1)],
  ['kubectl describe deployment', /Labels: +app=kubernetes-bootcamp/],
  ['kubectl get pods -l app=kubernetes-bootcamp', /Running/],
  ['kubectl get services -l app=kubernetes-bootcamp', /NodePort/],
  [EXPORT_POD, /^$/],
  ['kubectl label pods "$POD_NAME" version=v1', /labeled/],
  ['kubectl describe pods "$POD_NAME"', /version=v1/],
  ['kubectl get pods -l version=v1', /Running/],
  ['kubectl delete service -l app=kubernetes-bootcamp', /deleted/],
  ['kubectl get services', /^(?!.*bootcamp)/s],
  [CURL_NODE, /^curl: \(7\) Failed to connect to 172\.18\.0\.2 port 3\d{4} after 0 ms/],
  ['kubectl exec -ti $POD_NAME -- curl http://localhost:8080', hello(1)],
  // Scale your app
  ['kubectl expose deployment/kubernetes-bootcamp --type="LoadBalancer" --port 8080', /exposed/],
  ['kubectl get rs', /kubernetes-bootcamp-\w+ +1 +1 +1/],
  ['kubectl scale deployments/kubernetes-bootcamp --replicas=4', /scaled/, 20],
  ['kubectl get deployments', /4\/4/],
  ['kubectl get pods -o wide', /^NAME.*\n(.*Running.*\n){4}$/],
  ['kubectl describe deployments/kubernetes-bootcamp', /Scaled up replica set \S+ from 1 to 4/],
  ['kubectl describe services/kubernetes-bootcamp', /\+ 1 more|(10\.244\S+,){3}/],
  [EXPORT_PORT, /^$/],
  ['echo NODE_PORT=$NODE_PORT', /^NODE_PORT=3\d{4}\n$/],
  [CURL_NODE, hello(1)],
  ['kubectl scale deployments/kubernetes-bootcamp --replicas=2', /scaled/, 60],
  ['kubectl get pods -o wide', /^NAME.*\n(.*Running.*\n){2}$/],
  // Update your app
  [
    'kubectl set image deployments/kubernetes-bootcamp kubernetes-bootcamp=docker.io/jocatalin/kubernetes-bootcamp:v2',
    /image updated/,
    60,
  ],
  [CURL_NODE, hello(2)],
  ['kubectl rollout status deployments/kubernetes-bootcamp', /successfully rolled out/],
  ['kubectl describe pods', /kubernetes-bootcamp:v2/],
  [
    'kubectl set image deployments/kubernetes-bootcamp kubernetes-bootcamp=gcr.io/google-samples/kubernetes-bootcamp:v10',
    /image updated/,
    60,
  ],
  ['kubectl get pods', /ImagePullBackOff|ErrImagePull/],
  // kubectl 1.36 leaves out the events of several Pods unless it's asked for them.
  ['kubectl describe pods --show-events=true', /Failed to pull image \S+:v10\S+ .*not found/],
  ['kubectl rollout undo deployments/kubernetes-bootcamp', /rolled back/, 60],
  ['kubectl get pods', /^NAME.*\n(.*Running.*\n){2}$/],
  [CURL_NODE, hello(2)],
  ['kubectl delete deployments/kubernetes-bootcamp services/kubernetes-bootcamp', /deleted/],
];

/** The lines to type into the interactive shell that `kubectl exec -ti` opens. */
const inContainer = ['cat server.js\n', 'curl http://localhost:8080\n', 'exit\n'];

const printed: string[] = [];

beforeAll(async () => {
  const cluster = new Cluster({ nodes: 2 });
  for (const [text, , seconds = 0] of tutorial) {
    const [typed] = readPasted(text) ?? [];
    if (typed?.kind !== 'kubectl')
      throw new Error(`The prompt doesn't run ${text}: ${JSON.stringify(typed)}`);
    const { stdout, stderr } = await cluster.kubectl(typed.line, {
      terminal: {
        types: true,
        pace: async ({ reads }) => (reads ? { typed: inContainer.shift() ?? '\x04' } : 'go on'),
      },
    });
    printed.push(stdout + stderr);
    await cluster.sleep(`${seconds}s`);
  }
});

test.each(tutorial.map(([line, prints], index) => [line, prints, index] as const))(
  'the tutorial’s command %s prints the expected output',
  (_line, prints, index) => {
    expect(printed[index]).toMatch(prints);
  },
);
