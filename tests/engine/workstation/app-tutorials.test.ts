/** The steps of the Guestbook, WordPress and StatefulSet tutorials on kubernetes.io, with manifests of our own. */
import { expect, test } from 'vitest';
import { TestPrompt } from './paste.ts';

const service = (name: string, spec: string): string =>
  `{apiVersion: v1, kind: Service, metadata: {name: ${name}}, spec: {selector: {app: ${name}}, ${spec}}}`;

const workload = (kind: string, name: string, container: string, spec: string, podSpec = ''): string =>
  `{apiVersion: apps/v1, kind: ${kind}, metadata: {name: ${name}}, spec: {${spec}, selector: {matchLabels: {app: ${name}}},
  template: {metadata: {labels: {app: ${name}}}, spec: {containers: [{name: main, ${container}}], ${podSpec}}}}}`;

const CLAIM = 'spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}';

const saveCommand = (file: string, ...objects: string[]): string =>
  `cat > ${file} <<EOF\n${objects.join('\n---\n')}\nEOF`;

async function play(
  steps: readonly (readonly [text: string, prints: RegExp, keys?: string[]])[],
): Promise<void> {
  const prompt = new TestPrompt();
  for (const [text, prints, keys] of steps) expect(await prompt.paste(text, keys), text).toMatch(prints);
}

test('the Guestbook tutorial’s commands run a frontend with Redis', async () => {
  const pinned =
    'registry.k8s.io/redis@sha256:7c41e09b5d2a86f3c0be914d7a5f2368e1c90b4da7f5632e8b0c19d4a6f7e352';
  const requests = 'resources: {requests: {cpu: 100m}}';
  const manifests = [
    workload('Deployment', 'cache', `image: "docker.io/redis:6.0.5", ${requests}`, 'replicas: 1'),
    workload('Deployment', 'pinned', `image: "${pinned}", ${requests}`, 'replicas: 1'),
    workload('Deployment', 'front', `image: "us-docker.pkg.dev/a/b/front:v5", ${requests}`, 'replicas: 2'),
    service('front', 'ports: [{port: 80}]'),
  ];
  await play([
    ['kubectl apply -f https://k8s.io/examples/app.yaml', /can't reach the internet/],
    [
      `${saveCommand('app.yaml', ...manifests)}\nkubectl apply -f app.yaml`,
      /front:v5, so a stand-in takes its place/,
    ],
    ['sleep 45\nkubectl get pods', /^NAME.*\n(\S+ +1\/1 +Running +0 .*\n){4}$/],
    ['kubectl logs -f deployment/pinned', /Ready to accept connections/],
    ['kubectl port-forward svc/front 8080:80\ncurl localhost:8080', /This page can't run a\/b\/front/],
    ['kubectl scale deployment front --replicas=3\nsleep 20\nkubectl get deployment front', /3\/3/],
  ]);
});

test('the WordPress tutorial’s commands apply and delete a kustomization', async () => {
  const app = (name: string, image: string, variable: string, path: string, port: number): string =>
    saveCommand(
      `${name}.yaml`,
      service(name, `type: LoadBalancer, ports: [{port: ${port}}]`),
      `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: ${name}}, ${CLAIM}}`,
      workload(
        'Deployment',
        name,
        `image: "${image}", volumeMounts: [{name: data, mountPath: ${path}}], env: [{name: ${variable}, valueFrom: {secretKeyRef: {name: db, key: password}}}]`,
        'strategy: {type: Recreate}',
        `volumes: [{name: data, persistentVolumeClaim: {claimName: ${name}}}]`,
      ),
    );
  await play([
    ['cat <<EOF >./kustomization.yaml\nsecretGenerator:\n- name: db\n  literals:\n  - password=x\nEOF', /^$/],
    ['curl -LO https://k8s.io/examples/db.yaml', /can't reach the internet.*type vi db.yaml here/],
    [app('db', 'mysql:8.0', 'MYSQL_ROOT_PASSWORD', '/var/lib/mysql', 3306), /^$/],
    [app('blog', 'wordpress:6.2.1-apache', 'WORDPRESS_DB_PASSWORD', '/var/www/html', 80), /^$/],
    ['cat <<EOF >>./kustomization.yaml\nresources:\n  - db.yaml\n  - blog.yaml\nEOF', /^$/],
    ['kubectl apply -k ./', /^secret\/db-\w{10} created\n(.* created\n){6}This page can't run wordpress/],
    ['sleep 60\nkubectl get pvc', /blog +Bound.*\ndb +Bound/],
    ['kubectl get pods', /^NAME.*\n(\S+ +1\/1 +Running +0 .*\n){2}$/],
    ['curl $(minikube service blog --url)', /This page can't run library\/wordpress/],
    ['kubectl delete -k ./', /^(.* deleted.*\n){7}$/],
  ]);
});

test('the StatefulSet tutorial’s commands create, update and delete web servers', async () => {
  const execInEachPod = (command: string): string => `for i in 0 1; do kubectl exec ${command}; done`;
  const set = workload(
    'StatefulSet',
    'web',
    'image: "registry.k8s.io/nginx-slim:0.21", volumeMounts: [{name: www, mountPath: /usr/share/nginx/html}]',
    `replicas: 2, serviceName: web, volumeClaimTemplates: [{metadata: {name: www}, ${CLAIM}}]`,
  );
  const FETCH = execInEachPod('-i -t "web-$i" -- curl http://localhost/');
  await play([
    [saveCommand('web.yaml', service('web', 'clusterIP: None, ports: [{port: 80}]'), set), /^$/],
    ['kubectl apply -f web.yaml', /Docker's nginx stands in for registry.k8s.io\/nginx-slim:0.21/],
    ['sleep 40\n# in another terminal\nkubectl get pods --watch -l app=web', /web-1 +1\/1/],
    [execInEachPod(`"web-$i" -- sh -c 'hostname'`), /^web-0\nweb-1\n$/],
    [
      'kubectl run -i --tty --image busybox:1.28 dns-test --restart=Never --rm',
      /Name:\s+web-0\.web.*\nAddress.*10\.244\./,
      ['nslookup web-0.web\n', 'exit\n'],
    ],
    [execInEachPod(`"web-$i" -- sh -c 'echo "$(hostname)" > /usr/share/nginx/html/index.html'`), /^$/],
    [execInEachPod('web-$i -- chmod 755 /usr/share/nginx/html'), /^$/],
    [`kubectl delete pod -l app=web\nsleep 30\n${FETCH}`, /deleted.*\nweb-0\r?\nweb-1\r?\n$/],
    [
      `kubectl patch statefulset web --type='json' -p='[{"op": "replace", "path": "/spec/template/spec/containers/0/image", "value":"registry.k8s.io/nginx-slim:0.24"}]'\nkubectl rollout status sts/web`,
      /complete/,
    ],
    [
      `for p in 0 1; do kubectl get pod "web-$p" --template '{{range $i, $c := .spec.containers}}{{$c.image}}{{end}}'; echo; done`,
      /^(registry.k8s.io\/nginx-slim:0.24\n){2}$/,
    ],
    [
      `kubectl delete statefulset web --cascade=orphan\nsleep 5\n${FETCH}`,
      /deleted.*\nweb-0\r?\nweb-1\r?\n$/,
    ],
  ]);
});
