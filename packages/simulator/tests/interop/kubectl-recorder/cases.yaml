# Command lines for `npm run record:kubectl`. cases.ts explains the settings, and world.yaml has the objects.
shared:
  - &admin |
    apiVersion: v1
    kind: Config
    clusters: [{name: k, cluster: {server: 'https://127.0.0.1:8443', certificate-authority: pki/ca.crt}}]
    users: [{name: admin, user: {client-certificate: pki/admin.crt, client-key: pki/admin.key}}]
    contexts: [{name: k, context: {cluster: k, user: admin}}]
    current-context: k
  - &a |
    apiVersion: v1
    kind: Config
    clusters: [{name: alpha, cluster: {server: 'http://127.0.0.1:8001'}}, {name: both, cluster: {server: 'http://127.0.0.1:9'}}]
    users: [{name: alice, user: {token: secret}}]
    contexts: [{name: a, context: {cluster: alpha, user: alice, namespace: team-a}}]
    current-context: a
  - &b |
    apiVersion: v1
    kind: Config
    preferences: {colors: true}
    clusters: [{name: both, cluster: {server: 'http://127.0.0.1:8001'}}, {name: tls, cluster: {server: 'https://127.0.0.1:8443', insecure-skip-tls-verify: true}}]
    users: [{name: bob, user: {username: bob, password: pw}}]
    contexts: [{name: b, context: {cluster: both, user: bob}}]
    current-context: b
  - &pod |
    apiVersion: v1
    kind: Pod
    metadata:
      name: nginx
      labels: {app: web}
    spec:
      containers:
      - name: nginx
        image: nginx:1.29
  - &map |
    apiVersion: v1
    kind: ConfigMap
    metadata: {name: settings}
    data: {color: red}
  - &late "stderr: when the deadline hits, a line 'reflector.go ...' may or may not come first"
  - &slow "stderr: one of 'context deadline exceeded', with or without '(Client.Timeout exceeded while awaiting headers)'"
  - &order "stdout, requests: the order is random"

groups:
  - group: run
    prefix: run
    cases:
      - web --image httpd:2.4-alpine
      - nginx --image nginx --image busybox
      - nginx --image=localhost:5000/a/b/c
      - nginx --image=nginx:
      - nginx --image=nginx@sha256:abc
      - nginx --image=' nginx'
      - nginx --image=Registry.Example/nginx:V1
      - nginx --image=http://nginx
      - nginx --image nginx --port=-1
      - nginx --image nginx --port=65535
      - nginx --image nginx --port=80,443
      - nginx --image nginx --port=80/TCP
      - nginx --image nginx --port=
      - nginx --image nginx --port=99999999999
      - nginx --image nginx --port=99999999999999999999
      - nginx --image nginx --port=+80
      - nginx --image nginx --env=1A=x
      - nginx --image nginx --env='A B=x'
      - nginx --image nginx --env=A=1 --env=A=2
      - nginx --image nginx --env='A=<b>&é "q"'
      - nginx --image nginx --env=é=1
      - nginx --image nginx --env=
      - nginx --image nginx --labels=a=b,a=c
      - nginx --image nginx --labels=a=
      - nginx --image nginx --labels==b
      - nginx --image nginx --labels=a=b,
      - nginx --image nginx --labels=a=b=c
      - nginx --image nginx --labels='a=b, c=d'
      - nginx --image nginx -l example.com/a=b -l c=d
      - nginx --image nginx --annotations=a=b,c=d
      - nginx --image nginx --annotations=a=
      - nginx --image nginx --annotations=a-
      - nginx --image nginx --annotations='a b=c'
      - nginx --image nginx --annotations==x
      - nginx --image nginx -- '' --flag
      - nginx --image nginx --command sleep 1 -- 2
      - nginx extra --image nginx --
      - --image nginx --
      - nginx --image nginx --command=false -- a
      - nginx --image nginx --restart=
      - nginx --image nginx --restart=Never --stdin --leave-stdin-open --attach=false
      - nginx --image nginx -it --attach=false
      - nginx --image nginx --restart=ONFAILURE
  - group: run-flags
    prefix: run nginx --image nginx
    cases:
      - --image-pull-policy=Never
      - --image-pull-policy=always
      - --image-pull-policy=
      - --privileged=1 -n restricted
      - --field-manager='a b/c'
      - --field-manager=aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
      - -q -o name
      - -nteam-a
      - --namespace=Bad_Name
      - --namespace=a/b
      - --namespace=..
      - --timeout=5
      - --grace-period=x
      - --grace-period=5 --force --wait --cascade=orphan
      - --cascade=sometimes
      - --pod-running-timeout=-1s
      - --pod-running-timeout=5
      - --request-timeout=5
      - --request-timeout=1m30s
      - --request-timeout=0
      - --request-timeout=-3s
      - --record
      - --serviceaccount=x
      - --limits=cpu=1
      - --hostport=80
      - -f pod.yaml
      - -k dir
      - -R
      - --validate=false
      - --port
      - -l
      - -iz
      - ---image=x
      - --show-managed-fields
      - --allow-missing-template-keys=false -o jsonpath={.nope}
      - --template={{.metadata.name}}
      - --match-server-version
      - --disable-compression
      - --warnings-as-errors
      - --log-flush-frequency=1s
      - --detach-keys=ctrl-x
      - -v=x
      - -v=4
      - -v=7
      - --profile=nope
  - group: run-dryrun
    prefix: run nginx --image nginx
    cases:
      - --dry-run=true
      - --dry-run=false
      - --dry-run client
      - --dry-run=
      - --dry-run=Client
      - --dry-run=client -n team-a -o yaml
      - --dry-run=client -o YAML
      - --dry-run=client -o json --save-config
      - --dry-run=client -o yaml --save-config --annotations=a=b
      - --dry-run=client -o yaml --record
      - --dry-run=client -o yaml --env=A=yes --env=B=1.0 --env=C=null --env='D=a:' --env='E=#' --env=F=0x1f --env=G=1e3 --env=H=2020-01-01 --env=I=~ --env='J= x'
      - --dry-run=client -o yaml --command -- sh -c 'while true; do echo "a very long line that goes on and on and on and on"; sleep 1000; done'
      - --dry-run=client -o kyaml --port=80 --env=A=1 -- a 'b"c'
      - --dry-run=client -o jsonpath-as-json={.spec.containers[*].name}
      - --dry-run=client -o jsonpath={.spec}
      - --dry-run=client -o jsonpath
      - --dry-run=client -o 'jsonpath={.spec'
      - --dry-run=client -o 'jsonpath={.spec.containers[3]}'
      - --dry-run=client -o 'go-template={{.nope.x}}'
      - --dry-run=client -o 'go-template={{.metadata'
      - --dry-run=client -o 'go-template={{.spec.containers}} {{len .metadata}} {{printf "%q" .kind}}'
      - --dry-run=client -o go-template-file=none
      - --dry-run=client -o custom-columns=A:.kind
      - --dry-run=client --rm
      - --dry-run=server --attach
      - --dry-run=server -o json
      - --dry-run=server -n nope
      - --dry-run=server -o kyaml
      - -o json
      - -o yaml --show-managed-fields
      - {run: --dry-run=server, cache: cold}
  - group: run-expose
    prefix: run nginx --image nginx --expose
    cases:
      - --port=80 -o name
      - --port=80 -o json
      - --port=80 --dry-run=client
      - --port=80 --dry-run=client -o json -n team-a
      - --port=80 --dry-run=client -o kyaml
      - --port=0
      - --port=http
      - --port=80 --annotations=a=b --save-config
      - --port=80 --overrides='{"metadata":{"labels":{"x":"y"}}}'
      - --port=80 --overrides='{"spec":{"nodeName":"node-1"}}' --dry-run=client -o yaml
      - --port=80 --as=ci -n team-a
      - --port=80 -o jsonpath={.kind}
      - {run: --port=80, with: [pending]}
  - group: run-names
    prefix: run --image nginx
    cases: [a.b-c, '123', web-, "'a b'", é, pod/nginx, .., a%b, 1web --expose --port=80, "'*'", '-- -web']
  - group: run-overrides
    prefix: run nginx --image nginx --dry-run=client -o yaml
    cases:
      - --overrides=
      - --overrides='[]'
      - --overrides=null
      - --overrides='{"kind":"Service"}'
      - --overrides='{"kind":"Nope"}'
      - --overrides='{"metadata":{"name":"other","namespace":"team-a"}}'
      - --overrides='{"spec":{"hostNetwork":"yes"}}'
      - --overrides='{"spec":{"containers":{"name":"x"}}}'
      - --overrides='{"spec":{"containers":[{"name":"x","resources":{"limits":{"cpu":0.5,"memory":"1024Mi"}}}]}}'
      - --overrides='{"spec":{"containers":[{"name":"x","resources":{"limits":{"cpu":"lots"}}}]}}'
      - --overrides='{"spec":{"NodeName":"a","hostPID":false,"priority":0}}'
      - "--overrides='spec: {nodeName: a}'"
      - --override-type=strategic --overrides='{"spec":{"containers":[{"name":"side","image":"busybox"}]}}'
      - --override-type=strategic --overrides='{"spec":{"containers":[{"image":"busybox"}]}}'
      - --override-type=strategic --overrides='{"spec":{"containers":[{"name":"nginx","$patch":"delete"}]}}'
      - --override-type=strategic --overrides='{nope'
      - --override-type=json --overrides='{}'
      - --override-type=json --overrides='[{"op":"replace","path":"/spec/containers/0/image","value":"x"}]'
      - --override-type=json --overrides='[{"op":"test","path":"/kind","value":"x"}]'
      - --override-type=json --overrides='[{"op":"add","path":"/a/b/c","value":1}]'
      - --override-type=json --overrides='[{"op":"nope","path":"/kind"}]'
      - --override-type=nope
  - group: run-attach
    prefix: run nginx --image nginx
    cases:
      - --rm --attach=false
      - -t --attach
      - -i -t --rm --dry-run=client
      - {run: --attach --restart=Never --rm, later: [completed], log: "hello\n"}
      - {run: --attach --restart=Never --rm -q, later: [failed], log: "hello\n"}
      - {run: -i --restart=OnFailure, later: [completed], log: "hello\n"}
      - {run: --attach, later: [running], log: "hello\n"}
      - {run: -it, later: [creating, running]}
      - {run: -i --rm --expose --port=80 --restart=Never, later: [completed], log: ''}
      - {run: --attach --restart=Never, later: [-pending]}
      - {run: --attach --restart=Never, later: [evicted]}
      - {run: --attach --restart=Never, later: [evicted], log: ''}
      - {run: --attach -o name --restart=Never, later: [completed], log: "a\n"}
      - {run: -it --rm --pod-running-timeout=1s, later: [creating], unstable: *late}
      - {run: --attach --rm, with: [pending]}
  - group: run-help
    cases:
      - run nginx --image nginx --help
      - run --image nginx -h x
      - help run nginx
      - run --help=false
      - {run: run nginx --image nginx -v=6, kubeconfig: *admin}
      - {run: run nginx --image nginx -v=6, cache: cold}
      - {run: run nginx --image nginx -v=7, kubeconfig: *admin}
      - run nginx --image nginx -v=9
      - {run: run nginx --image nginx -v=8, with: [pending]}
      - run nginx --image nginx -v=6 --dry-run=client
      - run nginx --image nginx -v=6 -n nope
      - run nginx --image nginx -v=10
  - group: run-kuberc
    kubeconfig: *admin
    cases:
      - run: run nginx --image nginx --restart=Always
        files: &rc
          ~/.kube/kuberc: |
            apiVersion: kubectl.config.k8s.io/v1beta1
            kind: Preference
            defaults: [{command: run, options: [{name: restart, default: Never}, {name: env, default: A=1}]}]
            aliases:
            - {name: box, command: run, options: [{name: image, default: busybox}], appendArgs: [--, sleep, '1']}
            - {name: gp, command: get, prependArgs: [pods]}
      - {run: box b, files: *rc}
      - {run: box b --image=alpine --env=B=2, files: *rc}
      - {run: gp -A, files: *rc}
      - {run: run nginx --image nginx --kuberc=none, files: *rc}
      - {run: run nginx --image nginx, files: *rc, env: {KUBECTL_KUBERC: 'false'}}
      - {run: run nginx --image nginx, files: {~/.kube/kuberc: "apiVersion: kubectl.config.k8s.io/v1beta1\nkind: Preference\ndefaults: [{command: run, options: [{name: nope, default: x}]}]\n"}}
      - {run: run nginx --image nginx, files: {~/.kube/kuberc: "apiVersion: v9\nkind: Preference\n"}}
      - {run: run nginx --image nginx, files: {~/.kube/kuberc: "apiVersion: kubectl.config.k8s.io/v1beta1\nkind: Preference\nnope: 1\n"}}
  - group: run-server
    prefix: run nginx --image nginx
    cases:
      - --as=ci -n team-a
      - --as=system:serviceaccount:default:default
      - --as=jane --as-group=a --as-group=b
      - --as-uid=1
      - --as=jane --as-user-extra=nokey
      - -n limited -o yaml
      - -n restricted --dry-run=server
      - -n warned -o name --privileged
      - -n empty
      - {run: '', inject: {on: POST, status: 401, body: '{"kind":"Status","apiVersion":"v1","status":"Failure","message":"Unauthorized","reason":"Unauthorized","code":401}'}}
      - {run: '', inject: {on: POST, status: 403, body: no}}
      - {run: '', inject: {on: POST, status: 404, body: "404 page not found\n"}}
      - {run: '', inject: {on: POST, status: 413, body: too large}}
      - {run: '', inject: {on: POST, status: 429, body: slow down}}
      - {run: '', inject: {on: POST, status: 429, body: slow down, headers: {Retry-After: '0'}}}
      - {run: '', inject: {on: POST, status: 503, times: 2, body: wait, headers: {Retry-After: '1'}}}
      - {run: '', inject: {on: POST, status: 502, body: '<html>Bad Gateway</html>', headers: {Content-Type: text/html}}}
      - {run: '', inject: {on: POST, status: 500, body: ''}}
      - {run: '', inject: {on: POST, status: 201, body: '{}'}}
      - {run: '', inject: {on: POST, status: 200, body: '<html></html>', headers: {Content-Type: text/html}}}
      - {run: '', inject: {on: POST, status: 201, body: '{"kind":"Pod"'}}
      - {run: '', inject: {on: POST, status: 307, times: 1, headers: {Location: /api/v1/namespaces/team-a/pods}}}
      - {run: '', inject: {on: POST, status: 400, body: '{"kind":"Status","apiVersion":"v1","status":"Failure","message":"admission webhook \"a\" denied the request: no","code":400}'}}
      - {run: '', cache: cold, inject: {on: 'GET /api\?', status: 500, body: broken}}
      - {run: '', cache: cold, inject: {on: 'GET /api\?', status: 404, body: none}}
      - {run: '', cache: cold, inject: {on: 'GET /apis', status: 403, body: no}}
      - {run: '', cache: cold, inject: {on: 'GET /api\?', status: 429, times: 1, headers: {Retry-After: '1'}}}
      - {run: --request-timeout=500ms, inject: {on: POST, delaySeconds: 2}, unstable: *slow}
      - {run: -s https://127.0.0.1:8444, kubeconfig: *admin}
      - {run: -s https://127.0.0.1:8444 --insecure-skip-tls-verify, kubeconfig: *admin}
      - {run: -s https://localhost:8443, kubeconfig: *admin}
      - {run: -s https://127.0.0.1:8445 --tls-server-name=kubernetes, kubeconfig: *admin}
      - {run: --tls-server-name=other, kubeconfig: *admin}
      - {run: --certificate-authority=../.kube/pki/other-ca.crt, kubeconfig: *admin}
      - {run: --certificate-authority=../.kube/pki/ca.key, kubeconfig: *admin}
      - {run: --client-certificate=../.kube/pki/jane.crt --client-key=../.kube/pki/jane.key -n team-a, kubeconfig: *admin}
      - {run: --client-key=none, kubeconfig: *admin}
      - {run: --username=a --password=b, kubeconfig: *admin}
      - {run: --username=a --token=b, kubeconfig: *admin}
      - {run: -s https://127.0.0.1:10, kubeconfig: *admin}
      - {run: -s https://127.0.0.1:8443 --token=abcdef.0123456789abcdef, direct: true}
      - {run: -s https://127.0.0.1:8443 --insecure-skip-tls-verify, direct: true, stdin: "jane\npw\n"}
  - group: get
    prefix: get
    with: [running, others, service, settings]
    cases:
      - pod nginx web
      - pod/nginx svc/nginx
      - pods nginx -A
      - pod/nginx web
      - pod nginx -l a=b
      - pods,cm -o name
      - pods,cm -o wide --show-labels
      - pods,svc nginx
      - pods,nodes -A
      - pods.v1. -o name
      - Pods
      - pods.apps
      - pod/
      - /nginx
      - pod/a/b
      - pods -o yaml -l app=none
      - pods nginx web -o yaml
      - pod nginx -o kyaml
      - pod nginx -o yaml --show-managed-fields
      - pod nope -o json --ignore-not-found
      - pod nginx nope -o name
      - pods -A -L app --show-kind --no-headers
      - pods -o name --show-labels
      - pods -o json -L app
      - pods -l '!env'
      - pods -l 'a in (b'
      - pods --field-selector spec.nodeName=node-1,status.phase!=Pending
      - pods --field-selector nope
      - pods -o jsonpath='{.items[*].metadata.name}'
      - pods -o jsonpath='{.items[?(@.status.phase=="Running")].metadata.labels}'
      - pods -o jsonpath='{..image}'
      - pods -o jsonpath='{.items[-1:].metadata.name}{.items[0:2].kind}'
      - pods -o jsonpath="{.items[*]['metadata.name','status.phase']}"
      - pods -o jsonpath=.items
      - pods -o custom-columns=NAME
      - pods -o custom-columns=NAME:metadata.name,L:.metadata.labels,C:.spec.containers[*].image --no-headers
      - pods -o custom-columns=
      - pods -o go-template='{{range $i, $p := .items}}{{if eq $p.status.phase "Running"}}{{$i}}{{else}}-{{end}}{{end}}'
      - secret login -o go-template='{{.data.user | base64decode}}'
      - pods --server-print=false
      - pods --server-print=false -o wide -A --show-labels
      - pods --chunk-size=2 -o name
      - pods --chunk-size=0
      - pod nginx --subresource=status
      - pod nginx --subresource=scale
      - nodes -n team-a --show-labels
      - node nope
      - ns -o name
      - svc -o wide
      - deploy
      - pv
      - all -n empty
      - all -A -o name
      - --raw /version
      - --raw /healthz
      - --raw /api/v1 pods
      - --raw nope
      - pods -A --as=jane
      - pods,secrets -n team-a --as=jane
      - pods,svc -w
      - pods --output-watch-events
      - {run: -f pod.yaml, files: {pod.yaml: *pod}}
      - {run: pods -o jsonpath-file=t, files: {t: '{.items[0].kind}'}}
      - {run: pods -o custom-columns-file=t, files: {t: "NAME IP\nmetadata.name status.podIP\n"}}
      - {run: podz, cache: cold}
  - group: get
    prefix: get
    with: [pending]
    later: [creating, running, ~running, -running]
    endsWatch: true
    cases:
      - pods -w -o wide --show-labels
      - pods -A -w --no-headers
      - pod nginx --watch-only --output-watch-events
      - pods -w -o yaml
      - pods -w -o json --output-watch-events
      - pods -w -o jsonpath='{.status.phase}{"\n"}'
      - pods -w -o custom-columns=N:.metadata.name,P:.status.phase
      - pod nope -w
      - pods -w -l run=nginx --output-watch-events -o name
      - {run: pod nginx -w -o name, endsWatch: false, later: [], interruptAfter: 2}
  - group: describe
    prefix: describe
    cases:
      - {run: pod nginx, with: [rich, events]}
      - {run: pod nginx, with: [crashing, events]}
      - {run: pod nginx, with: [two]}
      - {run: pod nginx, with: [applied]}
      - {run: pod nginx, with: [held, ~held]}
      - {run: pods, with: [running, others]}
      - {run: pods -A, with: [others]}
      - {run: pod nginx nope, with: [failed]}
      - {run: pod/ngi, with: [pending]}
      - {run: pod -l a=b}
      - {run: pod api -n team-a --as=jane, with: [others]}
      - {run: pod nginx --chunk-size=1, with: [pending, events]}
      - {run: -f pod.yaml, files: {pod.yaml: *pod}, with: [completed]}
      - {run: node node-1, with: [rich, others, events]}
      - nodes
      - ns quota
      - ns limited
      - quota -n quota
      - limits -n limited
      - sa default
      - role -n team-a
      - rolebinding jane -n team-a
      - {run: svc nginx, with: [service]}
      - {run: 'cm,secret', with: [settings]}
      - {run: deploy web, with: [deployment]}
      - {run: events, with: [events]}
      - ''
      - podz
      - pod nginx -o yaml
  - group: events
    with: [running, events]
    cases:
      - events -A
      - events --types=Warning
      - events --types=nope
      - events --for node/node-1
      - events --for nginx
      - events --for pod/nope
      - events --for podz/a
      - events -o name
      - events -o yaml
      - events -o json --types=warning
      - events --no-headers
      - events -n empty
      - events extra
      - {run: events -w, endsWatch: true}
      - get events -o wide
      - get ev -A --field-selector involvedObject.name=nginx
      - get events.events.k8s.io
  - group: apply
    files: {pod.yaml: *pod, map.yaml: *map, dir/a.yaml: *pod, dir/sub/b.yml: *map, dir/c.txt: nope}
    cases:
      - apply -f pod.yaml -f map.yaml
      - apply -f dir
      - apply -R -f dir -o name
      - apply -f pod.yaml -n team-a -o yaml
      - apply -f pod.yaml -l app=none
      - apply -f pod.yaml extra
      - apply -f pod.yaml --as=jane
      - apply -f pod.yaml -n nope
      - apply -f pod.yaml -n warned
      - apply -f pod.yaml --force-conflicts
      - apply -f pod.yaml --server-side --dry-run=client
      - apply -f pod.yaml --server-side --dry-run=server -o json
      - apply -f pod.yaml --validate=nope
      - apply -f pod.yaml --prune
      - apply -f pod.yaml -f map.yaml --dry-run=client -o yaml
      - {run: apply -f pod.yaml, with: [applied]}
      - {run: apply -f pod.yaml, with: [applied], cache: openapi}
      - {run: apply -f pod.yaml --dry-run=client -o yaml, with: [applied]}
      - {run: apply -f pod.yaml --dry-run=server, with: [applied]}
      - {run: apply -f pod.yaml --overwrite=false, with: [applied]}
      - {run: apply -f pod.yaml --openapi-patch=false, with: [applied]}
      - {run: apply -f pod.yaml, with: [held, ~held]}
      - {run: apply -f map.yaml, with: [settings]}
      - {run: apply -f map.yaml --server-side, with: [settings]}
      - {run: apply view-last-applied pod nginx, with: [applied]}
      - {run: apply -f -, stdin: ''}
      - {run: apply -f -, stdin: "---\n# nothing\n---\n"}
      - {run: apply -f -, stdin: "kind: Pod\nmetadata: {name: a}\n"}
      - {run: apply -f -, stdin: "apiVersion: v2\nkind: Pod\nmetadata: {name: a}\n"}
      - {run: apply -f -, stdin: "- a\n- b\n"}
      - {run: apply -f -, stdin: "just text\n"}
      - {run: apply -f -, stdin: "apiVersion: v1\nkind: Pod\nmetadata:\n\tname: a\n"}
      - {run: apply -f -, stdin: "apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\n labels: {}\n"}
      - {run: apply -f -, stdin: "apiVersion: v1\nkind: Pod\nmetadata:\n  name: \"a\n"}
      - {run: apply -f -, stdin: '{"apiVersion":"v1","kind":"Pod",}'}
      - {run: apply -f -, stdin: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {a: 1, b: yes}\n"}
      - {run: apply -f -, stdin: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, labels: {v: 1}}\n"}
      - {run: apply -f - -n empty, stdin: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: team-a}\n"}
      - {run: apply -f -, stdin: "apiVersion: v1\nkind: List\nitems:\n- {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}\n- {apiVersion: v1, kind: Pod, metadata: {name: b}}\n"}
      - {run: apply -f -, stdin: "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: web}\nspec: {replicas: 3}\n", with: [deployment]}
      - {run: apply -f - --force, stdin: "apiVersion: v1\nkind: Pod\nmetadata: {name: nginx}\nspec: {containers: [{name: other, image: nginx}]}\n", with: [applied]}
      - create -f pod.yaml --save-config -o name
      - create -f pod.yaml --dry-run=client -o json
      - create -f pod.yaml -f pod.yaml
      - create -f pod.yaml extra
      - create
      - create deployment web --image=nginx --replicas=2
      - create configmap a --from-literal=a=b
      - {run: replace -f map.yaml --dry-run=server -o yaml, with: [settings]}
      - {run: replace -f pod.yaml --force --grace-period=0, with: [running]}
      - replace -f pod.yaml --grace-period=1
      - {run: diff -f map.yaml, with: [settings]}
      - diff -f map.yaml
  - group: delete
    prefix: delete
    with: [pending, others, settings]
    cases:
      - pod nginx waiting
      - pod/nginx cm/settings
      - pods,cm --all --wait=false
      - pods -A -l app=api --force
      - pods --field-selector status.phase=Pending
      - pod nginx --all
      - pods --all -l a=b
      - pod nginx -l a=b
      - pod nginx --now --grace-period=5
      - pod web --force --grace-period=5
      - pod nginx --cascade=false --wait=false
      - pod nginx --cascade=true
      - pod nginx --cascade=nope
      - pod nginx -o yaml
      - pods --all --dry-run=client -o name
      - pod nope --dry-run=client
      - pod nope --dry-run=server
      - pod nginx nope --ignore-not-found
      - node nope -n team-a
      - pod api -n team-a --as=ci --timeout=1s
      - podz a
      - nginx
      - ''
      - --raw /api/v1/namespaces/default/configmaps/settings
      - {run: pod nginx -i, stdin: "y\n"}
      - {run: pod nginx -i, stdin: "n\n"}
      - {run: -f -, stdin: *map}
      - {run: -f - -n empty, stdin: *map}
      - {run: pod nginx, with: [running], later: [-running]}
      - {run: pod nginx, with: [running], interruptAfter: 2}
  - group: label
    with: [running, others]
    cases:
      - label pod nginx a=b c=d run-
      - label pod nginx a=b a-
      - label pod nginx a=
      - label pod nginx =b
      - label pod nginx 'a b=c'
      - label pod nginx a=b=c
      - label pod a=b nginx
      - label pods a=b
      - label pods -l app=web env=qa --overwrite -o name
      - label pods -l app=none a=b
      - label pods --all -A a=b --dry-run=server
      - label pods --all --list
      - label pod nginx a=b --resource-version=1
      - label pod nginx web a=b --resource-version=1
      - label node node-2 a-
      - label pod api a=b -n team-a --as=jane
      - {run: label -f - --local a=b -o yaml, stdin: *pod}
      - annotate pod nginx 'a={"b":1}' -o jsonpath={.metadata.annotations}
      - annotate pod nginx nope-
      - annotate pod nginx --list
      - annotate pod nginx
      - annotate pod nginx a/b/c=d
      - annotate pod nginx a=b --dry-run=client
  - group: logs
    with: [two, others]
    log: "line 1\nline 2\n"
    cases:
      - logs nginx helper
      - logs nginx -c setup --limit-bytes=5
      - logs nginx --all-containers --prefix
      - logs nginx -c helper helper
      - logs -l app=web
      - logs -l app=none
      - logs -l app=web -c nope
      - logs -l app=web -f --prefix --tail=-1
      - logs web --since=90s --since-time=2026-01-01T00:00:00Z
      - logs web --since-time=2026-01-01T01:00:00+01:00
      - logs web --since-time=yesterday
      - logs web --since=1500ms
      - logs web --tail=-2
      - logs web --tail=0
      - logs web a b
      - logs svc/kubernetes
      - logs node/node-1
      - logs api -n team-a --as=ci
      - {run: logs deploy/web, with: [deployment]}
      - {run: logs deploy/web --all-pods, with: [deployment]}
      - {run: logs nginx, with: [rich]}
      - {run: logs svc/nginx, with: [running, service]}
      - exec nginx -c nope -- ls
      - exec -it nginx -- sh
      - exec -q nginx -- ls -l
      - exec api -n team-a --as=jane -- ls
      - exec
      - exec -- ls
      - attach web
      - attach web -it
      - attach waiting
      - port-forward web
      - port-forward nope 80
      - port-forward web 8080:80
      - cp web:/etc/hosts hosts
  - group: wait
    prefix: wait
    with: [running, others]
    unstable: *late
    cases:
      - --for=condition=ready pod nginx web
      - --for=condition=Ready pod/nginx -o name
      - --for=condition=Ready pod/nginx -o jsonpath={.status.phase}
      - --for=condition=Ready pods --all --timeout=1s
      - --for=condition=Ready pods -A -l app=api
      - --for=condition=Ready pods
      - --for=condition=Ready
      - --for=condition= pod/nginx --timeout=0
      - --for=condition=Ready node/node-1
      - --for=condition=Ready --for=condition=Initialized pod/nginx
      - --for=create --for=condition=Ready pod/nginx
      - --for=create pod/nope --timeout=1s
      - --for=Delete pods -l app=none
      - --for=delete pod/nginx --timeout=0
      - --for=jsonpath=.status.phase=Running pod/nginx
      - --for='jsonpath={.status.conditions[?(@.type=="Ready")].status}=True' pod/nginx
      - --for=jsonpath={.status.conditions[*].status}=True pod/nginx
      - --for=jsonpath={.status}=x pod/nginx
      - --for=jsonpath={.status.phase}= pod/nginx
      - --for=jsonpath={.status.containerStatuses[0].ready}=true pod/nginx
      - --for=jsonpath={.status.nope} pod/nginx --timeout=1s
      - --for=condition=Ready pod/api -n team-a --as=jane
      - {run: --for=condition=Ready pod/nginx --timeout=3s, with: [pending], later: [-pending]}
      - {run: --for=condition=Ready -f -, stdin: *pod}
      - {run: --for=jsonpath=status.phase=Failed pod/nginx, later: [failed]}
  - group: auth
    prefix: auth
    cases:
      - can-i '*' '*'
      - can-i get deployments.apps --as=jane
      - can-i get po/nginx -n team-a --as=jane
      - can-i get pods nginx
      - can-i fly pods
      - can-i list nodes --as=jane
      - can-i list nodes -A
      - can-i impersonate users
      - can-i get /logs --subresource=x
      - can-i fly /healthz
      - can-i --list
      - can-i --list --no-headers --as=ci -n team-a
      - can-i --list get pods
      - can-i --list -q
      - can-i get pods --as=system:anonymous
      - whoami -o yaml --as=jane
      - whoami -o json --as=jane --as-uid=7 --as-user-extra=a=b
      - whoami --as=system:serviceaccount:default:default
      - whoami --as=system:anonymous
      - ''
      - nope
  - group: config
    prefix: config
    direct: true
    files: {~/.kube/config: *a, b: *b}
    cases:
      - view -o json
      - view --minify --context=nope
      - view --kubeconfig=b
      - view --kubeconfig=b --raw --minify -o json
      - view --merge=false
      - view -o name
      - view extra
      - get-clusters --kubeconfig=none
      - get-users
      - get-contexts a nope
      - get-contexts --no-headers
      - get-contexts -o yaml
      - use a
      - use-context
      - set-context new --cluster=alpha --user=alice
      - set-context a --current
      - set-context
      - set-credentials carol --token=t
      - set-credentials alice --username=u --password=p
      - set-credentials e --exec-command=plug --exec-api-version=client.authentication.k8s.io/v1 --exec-arg=a --exec-env=A=b
      - set-cluster alpha --insecure-skip-tls-verify --tls-server-name=x
      - set-cluster alpha --certificate-authority=../.kube/pki/ca.crt
      - set contexts.a.namespace x
      - set nope x
      - unset users.alice
      - unset current-context
      - unset contexts.nope.namespace
      - rename-context a z
      - rename-context nope z
      - delete-context a
      - delete-cluster nope
      - delete-user alice
      - {run: use-context b, env: {KUBECONFIG: '/home/user/.kube/config:b'}}
      - {run: set-context b --namespace=x, env: {KUBECONFIG: '/home/user/.kube/config:b'}}
  - group: kubeconfig
    direct: true
    files: {a: *a, b: *b}
    cases:
      - {run: get pods, env: {KUBECONFIG: 'b:a'}}
      - {run: get pods --context=b, env: {KUBECONFIG: 'a:b'}}
      - {run: get pods --cluster=tls, env: {KUBECONFIG: 'a:b'}}
      - {run: get pods --cluster=tls, env: {KUBECONFIG: b}}
      - {run: get pods -v=6, env: {KUBECONFIG: 'a:b:a'}}
      - {run: config view, env: {KUBECONFIG: 'none:b'}}
      - {run: get pods, env: {KUBECONFIG: /home/user/work}}
      - {run: get pods, env: {KUBERNETES_MASTER: 'http://127.0.0.1:8001'}}
      - get pods --kubeconfig=a:b
      - get pods --kubeconfig=.
      - get pods --kubeconfig=a --kubeconfig=b
      - get pods --context=a
      - get pods -s localhost:7777
      - get pods -s http://127.0.0.1:8001/
      - get pods -s ftp://127.0.0.1:8001
      - get pods -s 'http://a b'
      - {run: get pods, kubeconfig: '{"clusters":[{"name":"c","cluster":{"server":"http://127.0.0.1:8001"}}],"contexts":[{"name":"c","context":{"cluster":"c"}}],"current-context":"c"}'}
      - {run: get pods, kubeconfig: "clusters: [{name: c, cluster: {}}]\ncontexts: [{name: c, context: {cluster: c}}]\ncurrent-context: c\n"}
      - {run: get pods, kubeconfig: "clusters: {c: 1}\n"}
      - {run: get pods, kubeconfig: "just text\n"}
      - {run: get pods, kubeconfig: "users: [{name: u, user: {}}, {name: u, user: {}}]\n"}
      - {run: get pods, kubeconfig: "clusters: [{name: c, cluster: {server: 'https://127.0.0.1:8443', certificate-authority-data: '!!'}}]\n"}
      - {run: get pods --cluster=c --token=t, kubeconfig: "clusters: [{name: c, cluster: {server: 'https://127.0.0.1:8443', certificate-authority-data: bm9wZQ==}}]\n"}
      - {run: get pods --cluster=c --token=t, kubeconfig: "clusters: [{name: c, cluster: {server: 'https://127.0.0.1:8443', certificate-authority-data: bm9wZQ==, certificate-authority: pki/ca.crt}}]\n"}
      - {run: get pods --cluster=c, kubeconfig: "clusters: [{name: c, cluster: {server: 'http://127.0.0.1:8001', proxy-url: 'http://127.0.0.1:10'}}]\n"}
      - {run: get pods --cluster=c, kubeconfig: "clusters: [{name: c, cluster: {server: 'http://127.0.0.1:8001', disable-compression: true}}]\n"}
  - group: kubeconfig
    prefix: get pods -s https://127.0.0.1:8443 --certificate-authority=../.kube/pki/ca.crt --user=u
    cases:
      - {run: '', kubeconfig: "users: [{name: u, user: {client-certificate: pki/admin.crt}}]\n"}
      - {run: '', kubeconfig: "users: [{name: u, user: {token: t, username: a, password: b}}]\n"}
      - {run: '', kubeconfig: "users: [{name: u, user: {tokenFile: t}}]\n", files: {~/.kube/t: "abcdef.0123456789abcdef\n"}}
      - {run: '', kubeconfig: "users: [{name: u, user: {token: abcdef.0123456789abcdef, as: jane, as-groups: [a], as-user-extra: {b: [c]}}}]\n"}
      - {run: '', kubeconfig: "users: [{name: u, user: {token: t, as-groups: [a]}}]\n"}
      - {run: '', kubeconfig: "users: [{name: u, user: {auth-provider: {name: gcp}}}]\n"}
      - {run: '', kubeconfig: "users: [{name: u, user: {auth-provider: {name: oidc}}}]\n"}
      - {run: '', kubeconfig: "users: [{name: u, user: {exec: {command: x}}}]\n"}
      - {run: '', kubeconfig: "users: [{name: u, user: {exec: {command: x, apiVersion: client.authentication.k8s.io/v1alpha1, interactiveMode: Never}}}]\n"}
      - {run: '', kubeconfig: "users: [{name: u, user: {exec: {command: nope, apiVersion: client.authentication.k8s.io/v1beta1, installHint: Install it.}}}]\n"}
      - {run: '', kubeconfig: "users: [{name: u, user: {exec: {command: x, apiVersion: client.authentication.k8s.io/v1, interactiveMode: Always}}}]\n"}
      - {run: '', kubeconfig: &plug "users: [{name: u, user: {exec: {command: ./plug, args: [a], env: [{name: T, value: abcdef.0123456789abcdef}], apiVersion: client.authentication.k8s.io/v1beta1}}}]\n", files: {~/.kube/plug: "#!/bin/sh\necho nope\n"}}
      - {run: '', kubeconfig: *plug, files: {~/.kube/plug: "#!/bin/sh\necho \"$KUBERNETES_EXEC_INFO $1\" > info\necho '{\"apiVersion\":\"client.authentication.k8s.io/v1beta1\",\"kind\":\"ExecCredential\",\"status\":{\"token\":\"'$T'\"}}'\n"}}
      - {run: '', kubeconfig: *plug, files: {~/.kube/plug: "#!/bin/sh\necho '{\"apiVersion\":\"client.authentication.k8s.io/v1\",\"kind\":\"ExecCredential\",\"status\":{\"token\":\"t\"}}'\n"}}
      - {run: '', kubeconfig: *plug, files: {~/.kube/plug: "#!/bin/sh\necho '{\"apiVersion\":\"client.authentication.k8s.io/v1beta1\",\"kind\":\"ExecCredential\"}'\n"}}
      - {run: '', kubeconfig: *plug, files: {~/.kube/plug: "#!/bin/sh\n"}}
      - {run: '', kubeconfig: *plug, files: {~/.kube/plug: "not a program\n"}}
  - group: misc
    with: [running, deployment]
    cases:
      - version --client -o yaml
      - version -o nope
      - version --short
      - version extra
      - gte pods
      - logs --help
      - help nope
      - config --help
      - --nope
      - api-resources --namespaced=false -o name
      - api-resources --api-group=apps --no-headers --sort-by=kind
      - api-resources --categories=all --cached
      - api-resources -o json --api-group=batch
      - explain pod.spec.restartPolicy
      - explain pods.metadata.ownerReferences --recursive
      - explain pod.nope
      - explain podz
      - explain pod.spec.os --output=plaintext-openapiv2
      - top nodes
      - scale deploy web --replicas=3
      - scale deploy web --replicas=3 --current-replicas=1
      - expose pod nginx
      - expose deploy web --port=80 --type=NodePort --name=a --dry-run=client -o yaml
      - set image pod/nginx nope=x
      - set env deploy/web A=b
      - rollout restart pod/nginx
      - rollout history deploy/web
      - patch pod nginx --type=json -p '[{"op":"add","path":"/metadata/labels/a","value":"b"}]'
      - patch pod nginx -p '{nope'
      - patch pod nginx
      - patch pod nginx --type=nope -p '{}'
      - patch pod nginx -p '{"spec":{"nodeName":"x"}}'
      - cordon node-2
      - taint node node-2 nope-
      - drain node-1 --dry-run=client
      - {run: edit pod nginx, env: {EDITOR: 'true'}}
      - plugin list
      - completion nope
      - cluster-info -n empty
  - group: run
    prefix: run
    cases:
      - busybox --image=busybox:1.36 --restart=Never -- sleep 3600
      - --image=redis cache --port 6379 --labels tier=db
      - nginx --image=ghcr.io/a/b:v1.2.3-rc.1_x
      - nginx --image=a//b
      - nginx --image=nginx:a:b
      - nginx --image='[::1]:5000/nginx'
      - nginx --image=-nginx
      - nginx --image=a__b/c--d
      - nginx --image nginx --port=080
      - nginx --image nginx --port=8.0
      - nginx --image nginx --port=' 80'
      - nginx --image nginx --port=80 --port=81
      - nginx --image nginx --port=2147483648
      - nginx --image nginx --env A=1,B=2
      - nginx --image nginx --env=a.b-c=1
      - nginx --image nginx --env='A=$(B)'
      - nginx --image nginx --env=A==
      - nginx --image nginx --env=A=1 --env=
      - nginx --image nginx --labels=run=other
      - nginx --image nginx --labels=,
      - nginx --image nginx --labels=1=a,10=b,2=c,B=d
      - nginx --image nginx --labels=a/b/c=d
      - nginx --image nginx --labels=a=aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
      - nginx --image nginx --annotations=a=1 --annotations=a=2
      - nginx --image nginx --annotations=
      - nginx --image nginx --annotations='a={"b":"<c>"}'
      - nginx --image nginx --annotations=10=a --annotations=9=b
      - nginx --image nginx --command -- ''
      - nginx --image nginx -- -- --
      - nginx - --image nginx
      - nginx --image nginx --command true
      - nginx --image nginx --restart Never --restart Always
      - nginx --image nginx --stdin=false --tty=false
      - nginx --image nginx --leave-stdin-open
      - {run: web --image nginx --port=80, cache: cold, kubeconfig: *admin}
  - group: run-flags
    cases:
      - -n team-a run nginx --image nginx
      - --image nginx run nginx
      - --v=2 run nginx --image nginx
      - run nginx -image nginx
      - run nginx --Image nginx
      - run nginx --imag nginx
      - run nginx --image nginx --image_pull_policy=Never
      - run nginx --image nginx --image-pull-policy Never --privileged -o jsonpath={.spec.containers}
      - run nginx --image nginx --privileged false
      - run nginx --image nginx --privileged=
      - run nginx --image nginx --quiet=2
      - run nginx --image nginx -q=false
      - run nginx --image nginx -n team-a -n default
      - run nginx --image nginx -n kube-system
      - run nginx --image nginx -n 'a b'
      - run nginx --image nginx -A
      - run nginx --image nginx --timeout=1h2x
      - run nginx --image nginx --timeout=1.5
      - run nginx --image nginx --grace-period=1.5
      - run nginx --image nginx --grace-period=99999999999999999999
      - run nginx --image nginx --cascade=true
      - run nginx --image nginx --pod-running-timeout=1d
      - run nginx --image nginx --request-timeout=1500ms
      - run nginx --image nginx --request-timeout=
      - run nginx --image nginx --request-timeout=1.5
      - run nginx --image nginx --requests=cpu=1
      - run nginx --image nginx --schedule='* * * * *'
      - run nginx --image nginx --field-manager=é
      - run nginx --image nginx --context=nope
      - run nginx --image nginx --cache-dir=/home/user/other
      - run nginx --image nginx --record=false
      - run nginx --image nginx -o
      - run nginx --image nginx -o ''
      - run nginx --image nginx --as=
  - group: run-dryrun
    prefix: run nginx --image nginx
    cases:
      - --dry-run=1 -o name
      - --dry-run=unchanged
      - --dry-run=none -o name
      - --dry-run -oyaml
      - --dry-run=client -o=json --restart=Never --privileged --image-pull-policy=Never --port=80 --annotations=a=b -n x
      - --dry-run=client -o yaml --labels=a=1,b=true,c=,d=1.5,e=n,f=1_000,g=0o7
      - --dry-run=client -o yaml -- '' ' ' '-' '*' '[a]' 'a:b' "it's" '%a' '@a' '?' '=' '<<' 'é' '12:30'
      - "--dry-run=client -o yaml --command -- sh -c 'echo a\necho b\n'"
      - --dry-run=client -o yaml -it --attach=false
      - --dry-run=client -o kyaml --labels=a.b/c=1,y=n --annotations='x=a<b'
      - --dry-run=client -o json --env='A=<&>'
      - --dry-run=client -o jsonpath='{range .spec.containers[*]}{.name}:{.resources}{end}'
      - --dry-run=client -o jsonpath='{.metadata.*}' --labels=a=nginx --allow-missing-template-keys=false
      - --dry-run=client -o jsonpath= --template={.kind}
      - --dry-run=client -o jsonpath={.metadata.creationTimestamp}
      - --dry-run=client -o template --template='{{.kind | printf "%5s"}}'
      - --dry-run=client -o go-template
      - --dry-run=client -o go-template='{{nope}}'
      - --dry-run=client -o go-template='{{.nope}}' --allow-missing-template-keys=false
      - --dry-run=client -o go-template='{{index .spec.containers 0 "image"}}{{range $k,$v := .metadata.labels}} {{$k}}={{$v}}{{end}}'
      - --dry-run=client -o go-template='{{index .spec.containers 5}}'
      - --dry-run=client -o table
      - --dry-run=client --port=0 --labels=a=-
      - --dry-run=client --as=jane
      - --dry-run=server --as=jane
      - --dry-run=server --port=0
      - --dry-run=server -n quota
      - --dry-run=server --save-config -o jsonpath={.metadata.annotations}
      - -o kyaml
      - -o go-template={{.status.phase}}
      - -o wide
      - {run: --dry-run=client -o yaml, direct: true}
      - {run: --dry-run=client -o yaml, kubeconfig: *a}
  - group: run-expose
    prefix: run nginx --image nginx --expose
    cases:
      - --port=443 -n team-a
      - --port=80 -o yaml
      - --port=80 --dry-run=server -o json
      - --port=80 --dry-run=client -o name
      - --port=80 --dry-run=client -o yaml -l a=b --annotations=c=d
      - --port=70000
      - --port=80 -n nope
      - --port=80 -n warned
      - --port=80 --field-manager=me --record
      - --port=80 --override-type=json --overrides='[{"op":"add","path":"/spec/hostname","value":"a"}]'
      - {run: --port=80 -o name, with: [service]}
      - {run: --port=80 --attach --rm --pod-running-timeout=1s, unstable: *late}
      - {run: --port=80 --attach --rm --restart=Never, with: [service], later: [completed], log: "a\n"}
  - group: run-names
    prefix: run --image nginx
    cases: [a, A.b, 'a..b', 'a:b', "'a?b'", ., web.1 --dry-run=client, "' '", aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa, help, a/b --dry-run=client]
  - group: run-overrides
    prefix: run nginx --image nginx
    cases:
      - --overrides='{"apiVersion":"v1","spec":{"imagePullSecrets":[{"name":"a"}],"hostNetwork":true}}'
      - --overrides='{"metadata":{"namespace":"team-a"}}'
      - --overrides='{"metadata":{"name":null,"generateName":"a-"}}' --dry-run=client
      - --overrides='{"metadata":{"labels":null}}' -o jsonpath={.metadata.labels}
      - --overrides='{"spec":null}'
      - --overrides='{"spec":{"containers":[]}}'
      - --overrides='{"spec":{"terminationGracePeriodSeconds":1.5}}'
      - --overrides='{"spec":{"volumes":[{"name":"a","emptyDir":{}}],"securityContext":{"runAsUser":0}}}'
      - --overrides='{"status":{"phase":"Running"}}'
      - --overrides='{"apiVersion":"v2"}'
      - --overrides='{"apiVersion":"apps/v1","kind":"Deployment"}' --dry-run=client -o yaml
      - --overrides='{"apiVersion":null}'
      - --overrides='"a"'
      - --overrides='{} x'
      - --overrides='{"spec":{"nodeName":"node-1"}}' --save-config
      - --override-type=strategic --overrides='{"spec":{"containers":[{"name":"nginx","env":[{"name":"B","value":"2"}]}]}}' --env=A=1
      - --override-type=strategic --overrides='{"spec":{"nope":{"a":1}}}'
      - --override-type=strategic --overrides='[]'
      - --override-type=strategic --overrides='{"spec":{"containers":"a"}}'
      - --override-type=json --overrides='[]'
      - --override-type=json --overrides='nope'
      - --override-type=json --overrides='[{"op":"copy","from":"/metadata/labels","path":"/metadata/annotations"}]'
      - --override-type=json --overrides='[{"op":"replace","path":"/spec/containers/3/image","value":"x"}]'
      - --override-type=json --overrides='[{"op":"add","path":"/spec/containers/-","value":{"name":"b","image":"b"}}]'
      - --override-type=json --overrides='[{"path":"/kind"}]'
      - --override-type= --overrides='{}'
  - group: run-attach
    prefix: run nginx --image nginx
    cases:
      - --rm -t
      - -i --dry-run=server
      - {run: -it --rm --restart=Never -- sh, later: [completed], log: "bye\n"}
      - {run: -it --rm --restart=Never -- sh, later: [failed]}
      - {run: -i -q --restart=Never, stdin: "a\n", later: [running, completed], log: "a\n"}
      - {run: --attach --restart=OnFailure --rm, later: [failed, completed], log: "a\n"}
      - {run: --attach --restart=Never --leave-stdin-open -i, later: [failed], log: "a\n"}
      - {run: --attach --rm, later: [completed], log: "no newline"}
      - {run: --attach --rm, later: [-pending]}
      - {run: --attach --pod-running-timeout=1s, later: [crashing], unstable: *late}
      - {run: -i --rm, interruptAfter: 2}
      - {run: --attach --rm --restart=Never --grace-period=1 --wait, later: [completed], log: ''}
      - {run: --attach --restart=Never, later: [completed], log: "a\n", cache: cold, kubeconfig: *admin}
      - --attach -n restricted
  - group: run-help
    cases:
      - run -h --nope
      - --help run
      - run nginx -h
      - help
      - run nginx --image nginx -v=5
      - run nginx --image nginx -v=6 --expose --port=80
      - run nginx --image nginx -v=7 --as=jane
      - run Nginx --image nginx -v=8
      - run nginx --image nginx -v=8 -n warned
      - {run: run nginx --image nginx -v=9, kubeconfig: *admin}
      - {run: run nginx --image nginx -v=8, cache: cold}
      - {run: run nginx --image nginx -v=7 --token=nope, kubeconfig: *admin}
      - {run: run nginx --image nginx -v=6 -s http://127.0.0.1:9, direct: true}
  - group: run-kuberc
    kubeconfig: *admin
    cases:
      - {run: run nginx, files: {~/.kube/kuberc: &image "apiVersion: kubectl.config.k8s.io/v1beta1\nkind: Preference\ndefaults: [{command: run, options: [{name: image, default: nginx}, {name: dry-run, default: client}]}]\n"}}
      - {run: run nginx --kuberc rc, files: {rc: *image}}
      - {run: run nginx, files: {rc: *image}, env: {KUBERC: rc}}
      - {run: run nginx --image nginx, files: {~/.kube/kuberc: ''}}
      - {run: run nginx --image nginx, files: {~/.kube/kuberc: "a: [b\n"}}
      - {run: run nginx --image nginx, files: {~/.kube/kuberc: "apiVersion: kubectl.config.k8s.io/v1alpha1\nkind: Preference\noverrides: [{command: run, flags: [{name: port, default: '80'}]}]\n"}}
      - {run: run nginx --image nginx, files: {~/.kube/kuberc: "apiVersion: kubectl.config.k8s.io/v1beta1\nkind: Preference\naliases: [{name: run, command: get}]\n"}}
      - {run: r nginx, files: {~/.kube/kuberc: "apiVersion: kubectl.config.k8s.io/v1beta1\nkind: Preference\naliases: [{name: r, command: nope}]\n"}}
      - {run: run nginx --image nginx, files: {~/.kube/kuberc: "apiVersion: kubectl.config.k8s.io/v1beta1\nkind: Preference\ndefaults: [{command: run, options: [{name: privileged, default: maybe}]}]\n"}}
  - group: run-server
    prefix: run nginx --image nginx
    cases:
      - --as=ci
      - --as=ci -n team-a --dry-run=server -o name
      - --as=jane --as-group=system:masters --as-user-extra=a/b=c --as-user-extra=a/b=d
      - --as-user-extra=a=b
      - -n warned --warnings-as-errors -o name
      - -n limited --dry-run=server -o jsonpath={.metadata.annotations}
      - {run: '', inject: {on: POST, status: 409, body: conflict}}
      - {run: '', inject: {on: POST, status: 422, body: invalid}}
      - {run: '', inject: {on: POST, status: 410, body: gone}}
      - {run: '', inject: {on: POST, status: 401, body: Unauthorized}}
      - {run: '', inject: {on: POST, status: 204}}
      - {run: '', inject: {on: POST, status: 200, body: '{"kind":"Status","apiVersion":"v1","status":"Success"}'}}
      - {run: '', inject: {on: POST, status: 500, body: '{"error":"x"}'}}
      - {run: '', inject: {on: POST, status: 500, times: 1, headers: {Retry-After: '1'}, body: '{"kind":"Status","apiVersion":"v1","status":"Failure","reason":"ServerTimeout","message":"try again","code":500}'}}
      - {run: '', inject: {on: POST, status: 503, body: '{"kind":"Status","apiVersion":"v1","status":"Failure","reason":"ServiceUnavailable","message":"etcd is down","code":503}'}}
      - {run: '', inject: {on: POST, status: 429, headers: {Retry-After: soon}, body: busy}}
      - {run: '', inject: {on: POST, status: 302, times: 1, headers: {Location: /login}}}
      - {run: '', inject: {on: POST, status: 201, headers: {Warning: '299 - "a \"b\"", 199 - "c"'}, body: '{"kind":"Pod","apiVersion":"v1","metadata":{"name":"other"}}'}}
      - {run: '', kubeconfig: *admin, inject: {on: POST}}
      - {run: '', cache: cold, inject: {on: 'GET /api\?', times: 1}}
      - {run: '', cache: cold, inject: {on: 'GET /api', status: 401, body: no}}
      - {run: '', cache: cold, inject: {on: 'GET /apis', status: 404, body: no}}
      - {run: '', cache: cold, inject: {on: 'GET /apis', status: 500, times: 1, body: no}}
      - {run: '', cache: cold, inject: {on: 'GET /api\?', status: 200, body: '<html>', headers: {Content-Type: text/html}}}
      - {run: --request-timeout=500ms, cache: cold, inject: {on: GET, delaySeconds: 1}, unstable: *slow}
      - {run: -s https://127.0.0.1:8445, kubeconfig: *admin}
      - {run: -s https://127.0.0.1:8445 --tls-server-name=10.96.0.1, kubeconfig: *admin}
      - {run: -s https://127.0.0.1:8445 --tls-server-name=nope, kubeconfig: *admin}
      - {run: -s http://127.0.0.1:8001, kubeconfig: *admin}
      - {run: --certificate-authority=none.crt, kubeconfig: *admin}
      - {run: --certificate-authority=../.kube/pki/ca.crt --insecure-skip-tls-verify, kubeconfig: *admin}
      - {run: --client-certificate=../.kube/pki/stranger.crt --client-key=../.kube/pki/stranger.key --token=abcdef.0123456789abcdef, kubeconfig: *admin}
      - {run: --client-certificate=../.kube/pki/jane.crt --client-key=../.kube/pki/jane.key --as=ci, kubeconfig: *admin}
      - {run: --password=b, kubeconfig: *admin}
      - {run: '', kubeconfig: *admin, env: {HTTPS_PROXY: 'http://127.0.0.1:10'}}
      - {run: -s http://localhost:10, direct: true}
      - {run: -s https://127.0.0.1:8443 --insecure-skip-tls-verify --token=nope, direct: true, cache: cold}
  - group: get
    prefix: get
    with: [crashing, others, deployment, settings]
    cases:
      - po nginx -o wide --no-headers
      - pod nginx nginx
      - pods,pods
      - po,deploy -l app=web
      - deploy/web pod/web-1 -o name
      - deploy web -o yaml
      - deploy web --subresource=scale
      - deployments.v1.apps -A -o wide
      - deploy.apps/web
      - all -l app=web --show-labels
      - cm,secrets -o json
      - cm settings -o yaml
      - pods -n team-a -o yaml
      - pods -n ''
      - pods -A -n nope
      - pods --all
      - pods -l app --field-selector metadata.name!=web
      - pods -l 'app notin (web)' -L app -L example.com/env
      - pods -l a=b=c
      - pods -l app=none --ignore-not-found
      - pods -l app=none -o name
      - pods -l app=none -o custom-columns=A:.a
      - pods -l app=none -o jsonpath={.items[0].kind}
      - pod nope other
      - pod nope -n nope
      - pod nope nginx -o json
      - pod ''
      - pod Nginx/
      - pods --sort-by=.status.containerStatuses[0].restartCount
      - pods -o custom-columns='A:{.metadata.name},B:.status.containerStatuses[*].restartCount,C:.nope'
      - pods -o custom-columns='A:.metadata.name,B'
      - pods -o custom-columns='A:.a['
      - pods -o jsonpath='{.items[*].status.containerStatuses[?(@.restartCount>1)].name}'
      - pods -o jsonpath='{range .items[*]}[{.metadata.name}, {.status.conditions[0]}] {end}'
      - pods -o jsonpath='{.items[::2].metadata.name}'
      - pods -o jsonpath='{.items.metadata}'
      - pods -o jsonpath='{range .items[*]}{.kind}'
      - pods -o jsonpath-as-json='{.items[*].metadata.labels}'
      - pod nginx -o jsonpath='{.metadata.labels.a\.b}{.metadata.labels["run"]}'
      - pods -o go-template='{{range .items}}{{with .status.podIP}}{{.}}{{else}}none{{end}}{{println}}{{end}}'
      - pods -o go-template='{{range .items}}{{if gt (len .metadata.labels) 1}}{{.metadata.name | html}}{{end}}{{- "," -}} {{end}}'
      - pods --template='{{len .items}}'
      - pods -o Wide
      - pods -o kyaml -l app=waiting
      - pods --chunk-size=1 -o json -l app=web
      - pods --chunk-size=-1
      - pod nginx --server-print=false --show-kind
      - no -o custom-columns=N:.metadata.name,T:.spec.taints
      - nodes -l a=b
      - ns default
      - sa,quota -A
      - cs --no-headers -o name
      - endpoints
      - bindings
      - tokenreviews
      - clusterroles view -o name
      - nodes --as=jane
      - pod api -n team-a --as=ci
      - pods,podz
      - --raw /api/v1/namespaces/empty/pods?limit=1
      - --raw /nope
      - --raw /version -o json
      - {run: -f - -o name, stdin: *map}
      - {run: -f none.yaml}
      - {run: pods -v=6}
      - {run: pod nope -v=8}
      - {run: pods -s http://127.0.0.1:10, direct: true}
      - {run: pods, inject: {on: pods, status: 500, body: broken}}
      - {run: pods, inject: {on: pods, times: 1}}
  - group: get
    prefix: get
    with: [running]
    later: [others, crashing, -others]
    endsWatch: true
    cases:
      - pods -w -L app --show-kind
      - pods -w --chunk-size=1 -A --output-watch-events
      - pods --watch-only -o name
      - pod nginx -w -o yaml --output-watch-events
      - pods -w --field-selector status.phase=Running
      - pods -w -o go-template='{{.metadata.name}} '
      - pods -w --server-print=false
      - pods -w --as=jane
      - pod api -w --as=ci -n team-a
      - {run: pods -w --request-timeout=1s, endsWatch: false, later: []}
  - group: describe
    prefix: describe
    cases:
      - {run: po/nginx, with: [unschedulable, events]}
      - {run: pod nginx web, with: [evicted, others]}
      - {run: pod nginx, with: [rich, ~rich]}
      - {run: pod w, with: [others]}
      - {run: pod web -A, with: [others]}
      - {run: pods -l env --show-events=false, with: [others]}
      - {run: pods -n team-a, with: [others], cache: cold}
      - {run: pod/nginx svc/nginx, with: [creating, service]}
      - {run: pod nginx, with: [running], inject: {on: events, status: 500, body: no}}
      - {run: all, with: [deployment]}
      - {run: node node-1 --as=jane}
      - {run: no/node-2, with: [events]}
      - {run: node node, with: [two]}
      - node nope
      - ns default
      - ns nope
      - pods -n nope
      - pv
      - clusterrole cluster-admin
      - clusterrolebinding cluster-admin
      - priorityclass system-node-critical
      - endpoints
      - servicecidr
      - {run: secret login, with: [settings]}
      - {run: -f -, stdin: *map}
  - group: events
    with: [pending, events]
    cases:
      - events --for=po/nginx --types=Normal,Warning
      - events --for pods.v1./nginx
      - events --for deploy/web
      - events -A --for pod/nginx --no-headers
      - events --for pod/
      - events --chunk-size=1
      - events -o jsonpath={.items[*].reason}
      - events -o wide
      - events -n empty -o json
      - events --as=jane
      - {run: events -w -A, with: [], later: [events], endsWatch: true}
      - get events --sort-by=.lastTimestamp
      - get event nginx.2 -o yaml
      - {run: get events -w, endsWatch: true}
  - group: apply
    files: {pod.yaml: *pod, map.yaml: *map, empty.yaml: '', dir/c.txt: nope, pod: *pod}
    cases:
      - apply -f pod.yaml,map.yaml -o json
      - apply -f ./pod.yaml --field-manager=me
      - apply -f pod
      - apply -f empty.yaml
      - apply -f dir
      - apply -f '*.yaml'
      - apply -f none.yaml -f map.yaml
      - apply -f pod.yaml -f pod.yaml
      - apply pod.yaml
      - apply -f pod.yaml -n restricted
      - apply -f pod.yaml -n quota --dry-run=server
      - apply -f pod.yaml --validate=true -o jsonpath={.metadata.annotations}
      - apply -f pod.yaml --server-side --force
      - apply -f pod.yaml --server-side --validate=false -o name
      - apply -f pod.yaml --all -l a=b
      - apply -f pod.yaml --record
      - apply -k dir
      - {run: apply -f pod.yaml -s http://127.0.0.1:9, direct: true}
      - {run: apply -f pod.yaml -o yaml, with: [applied]}
      - {run: apply -f pod.yaml --server-side --field-manager=me, with: [applied]}
      - {run: apply -f pod.yaml --dry-run=client, with: [running]}
      - {run: apply -f pod.yaml, with: [two]}
      - {run: apply -f pod.yaml, with: [applied], inject: {on: PATCH, times: 1, status: 409, body: '{"kind":"Status","apiVersion":"v1","status":"Failure","reason":"Conflict","message":"modified","code":409}'}}
      - {run: apply -f pod.yaml -n team-a --as=ci}
      - {run: apply set-last-applied -f pod.yaml, with: [applied]}
      - {run: apply view-last-applied pod/nginx -o json, with: [pending]}
      - {run: apply -f -, stdin: "apiVersion: v1\nkind: pod\nmetadata: {name: a}\n"}
      - {run: apply -f -, stdin: "apiVersion: extensions/v1beta1\nkind: Deployment\nmetadata: {name: a}\n"}
      - {run: apply -f -, stdin: "apiVersion: v1\nkind: Pod\n"}
      - {run: apply -f -, stdin: "apiVersion: v1\nkind: Pod\nmetadata: {name: 1}\n"}
      - {run: apply -f -, stdin: "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec:\n  containers:\n    name: a\n"}
      - {run: apply -f -, stdin: "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec:\n  containers:\n  - name: a\n    image: a: b\n"}
      - {run: apply -f -, stdin: "apiVersion: v1\nkind: Pod\nmetadata: {name: a, name: b}\nspec: {containers: [{name: a, image: a, ports: [{containerPort: '80'}]}]}\n"}
      - {run: apply -f -, stdin: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, labels: &l {a: b}}\ndata: {<<: *l, c: *nope}\n"}
      - {run: apply -f -, stdin: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, annotations: null, creationTimestamp: null}\ndata:\n  a: |\n    <x>\n  b: >-\n    c\n    d\n"}
      - {run: apply -f -, stdin: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n---\nkind: Nope\n---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: b}\n"}
      - {run: apply -f -, stdin: "apiVersion: v1\nkind: Namespace\nmetadata: {name: fresh, namespace: x}\n"}
      - {run: apply -f -, stdin: '[{"apiVersion":"v1"}]'}
      - {run: apply -f -, with: [service], stdin: "apiVersion: v1\nkind: Service\nmetadata: {name: nginx}\nspec: {ports: [{name: a, port: 81}]}\n"}
      - {run: apply -f -, with: [applied], stdin: "apiVersion: v1\nkind: Pod\nmetadata: {name: nginx}\nspec: {containers: [{name: nginx, image: nginx, nope: 1}]}\n"}
      - create -f map.yaml -o yaml
      - create -f pod.yaml --dry-run=server --validate=warn
      - create -f pod.yaml --as=jane
      - create -f empty.yaml
      - {run: create -f - -o name, stdin: "apiVersion: v1\nkind: ConfigMap\nmetadata: {generateName: a-}\n"}
      - create namespace team-a
      - create secret generic a --from-literal=a=b --dry-run=client -o yaml
      - create job a --image=busybox -- date
      - replace
      - replace -f map.yaml --force
      - {run: replace -f map.yaml --save-config -o name, with: [settings]}
      - {run: replace -f map.yaml --force --dry-run=client, with: [settings]}
      - {run: diff -f pod.yaml, with: [applied]}
      - {run: diff -f map.yaml --server-side, with: [settings]}
      - diff
  - group: delete
    prefix: delete
    with: [completed, others, service]
    cases:
      - po nginx
      - pod,svc nginx
      - all -l run=nginx
      - pods --all --force --grace-period=0
      - pods --all -A --dry-run=server
      - pods -A
      - pod api -A
      - pods -l env=dev -o name
      - pods -l 'a in'
      - pod nope other
      - pods --all -n empty --ignore-not-found=false
      - pod nginx nginx
      - pod nginx --grace-period=-5
      - pod nginx --force=false --now --wait=false
      - pod nginx --cascade=orphan --timeout=1s
      - pod nginx --dry-run
      - pod nginx --timeout=-1s
      - pod web --timeout=1s
      - pods --all -n team-a --as=jane
      - ns default
      - pod/
      - {run: pods --all -i, stdin: ''}
      - {run: -f pod.yaml --ignore-not-found -n empty, files: {pod.yaml: *pod}}
      - {run: -f none.yaml}
      - {run: pod nginx --force, with: [held], later: [-held]}
      - {run: pod web waiting, later: [-others]}
    unstable: *late
  - group: label
    with: [rich, others]
    cases:
      - label po/nginx po/web example.com/a=b
      - label pod web app=web env=qa
      - label pod web app=a env=b
      - label pod web app- env- nope-
      - label pod web app=web --overwrite
      - label pod web app- --dry-run=client
      - label pod web a=b --list
      - label pod web a=b -o yaml
      - label pod web a
      - label pod web a=b a=c
      - label pod web -
      - label pod web a=aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa
      - label pods --all -l a=b c=d
      - label pods --field-selector status.phase=Pending a=b
      - label a=b
      - label
      - label ns empty a=b --field-manager=me
      - label pod nope web a=b
      - annotate pod nginx note=x --overwrite
      - annotate pod nginx empty=
      - annotate pod nginx note- a=b -o name
      - annotate pods --all a='<b>' --dry-run=server
      - annotate pod nginx =b
      - annotate pod web a=b --resource-version=1
  - group: logs
    with: [rich, others]
    log: "one\ntwo"
    cases:
      - logs po/nginx -c sidecar -p --timestamps
      - logs nginx --all-containers
      - logs nginx --all-containers -c nginx
      - logs nginx -f --all-containers --max-log-requests=1
      - logs -l env --prefix
      - logs -l env web
      - logs web --since=0
      - logs web --since=5
      - logs web --since-time=2026-01-01
      - logs web --limit-bytes=-1
      - logs web --tail=x
      - logs web --insecure-skip-tls-verify-backend
      - logs web --pod-running-timeout=0
      - logs waiting -f
      - logs web -n nope
      - logs deploy/nope
      - logs podz/a
      - logs pods web
      - logs api -n team-a --as=jane
      - {run: logs web --ignore-errors, log: null}
      - {run: logs deploy/web -c nginx --prefix -f, with: [deployment]}
      - {run: logs nginx, with: [crashing], log: null}
      - exec nginx -- env
      - exec pod/web -i -- cat
      - exec web -t -- sh
      - exec web extra -- ls
      - exec svc/kubernetes -- ls
      - {run: exec deploy/web -- ls, with: [deployment]}
      - attach nginx -c nginx -i
      - attach nope
      - port-forward pod/web nope
      - port-forward svc/kubernetes 443
      - cp a b
  - group: wait
    prefix: wait
    with: [creating, others]
    unstable: *late
    cases:
      - {run: pod nginx --for condition=Ready --timeout=5s -o json, later: [running]}
      - {run: "pod/nginx --for=jsonpath=.status.containerStatuses[0].restartCount=4", later: [crashing]}
      - {run: pod/nginx pod/web --for=delete, later: [-creating, -others]}
      - {run: pod -l env --for=delete, later: [-others]}
      - {run: pod/nginx --for=condition=Ready, interruptAfter: 2}
      - {run: pod/nginx --for=condition=Ready --timeout=3s, later: [creating], endsWatch: true}
      - pod/nginx --for=condition=Ready=False
      - pod/nginx --for=condition=Ready=Unknown --timeout=0
      - pod/nginx --for=Condition=Ready --timeout=0
      - pod/nginx --for=Ready
      - pod/nginx --for=condition=Nope --timeout=1s
      - pod/web --for=condition=Ready --timeout=-1s
      - pod/web --for=condition=Ready --timeout=5
      - pod/web pod/nope --for=condition=Ready
      - pods --field-selector status.phase=Running --for=condition=Ready
      - pods --all -n empty --for=condition=Ready
      - pods --all -n empty --for=delete
      - pod/web --for=create -o name
      - pods -l app=web --for=create
      - pod/web --for=jsonpath=
      - pod/web --for='jsonpath={.metadata.labels.app}="web"'
      - pod/web --for=jsonpath={.metadata.name}=a=b
      - pod/web --for=jsonpath={.spec.containers}
      - pod/web --for=jsonpath={.spec.containers[4].name}=a --timeout=0
      - pod/api -n team-a --as=ci --for=condition=Ready --timeout=1s
  - group: auth
    prefix: auth
    cases:
      - can-i create pods/exec --as=ci -n team-a
      - can-i create pods --subresource=exec -q
      - can-i GET Pods --as=jane -n team-a
      - can-i get deploy
      - can-i get pods.nope
      - can-i use podsecuritypolicies
      - can-i get ns -n team-a
      - can-i get '*' --as=jane --as-group=system:masters
      - can-i post /api --as=jane
      - can-i get ''
      - can-i
      - can-i --list -A
      - can-i --list --as=system:serviceaccount:default:default
      - {run: can-i get pods, cache: cold}
      - {run: can-i get pods -s http://127.0.0.1:9, direct: true}
      - {run: whoami, kubeconfig: *admin}
      - whoami -o jsonpath={.status.userInfo.groups}
      - whoami -o name
      - whoami extra
  - group: config
    prefix: config
    direct: true
    files: {~/.kube/config: *admin, a: *a, b: *b}
    cases:
      - view
      - view --minify -o jsonpath={..server}
      - view -o kyaml --kubeconfig=a
      - view --kubeconfig=none
      - view --minify --kubeconfig=none
      - view -o go-template='{{range .users}}{{.name}}{{end}}'
      - current-context extra
      - current-context --context=x
      - get-clusters
      - get-contexts k -o name
      - get-contexts --kubeconfig=none
      - use-context k
      - use-context a --kubeconfig=a
      - set-context k --namespace=
      - set-context --current --user=x --kubeconfig=none
      - set-context n --kubeconfig=sub/new
      - set-cluster k --server=https://a --proxy-url=socks5://b
      - set-cluster k --insecure-skip-tls-verify=true --certificate-authority=x
      - set-cluster k --embed-certs
      - set-cluster
      - set-credentials j --client-certificate=../.kube/pki/jane.crt --client-key=/tmp/k
      - set-credentials j --token=a --username=b
      - set-credentials j --auth-provider=oidc --auth-provider-arg=a=b
      - set clusters.k.insecure-skip-tls-verify true
      - set clusters.k.certificate-authority-data YQ==
      - set preferences.colors maybe
      - set current-context
      - unset clusters
      - rename-context k k
      - delete-cluster k
      - delete-context nope
      - nope
      - {run: get-contexts, env: {KUBECONFIG: 'b:a'}}
      - {run: delete-context a, env: {KUBECONFIG: 'b:a'}}
      - {run: set-cluster n --server=x, env: {KUBECONFIG: 'none:a'}}
  - group: kubeconfig
    direct: true
    files: {a: *a, b: *b, bad: "a: [b\n"}
    cases:
      - {run: get pods, env: {KUBECONFIG: 'a:bad'}}
      - {run: get pods --kubeconfig=a, env: {KUBECONFIG: bad}}
      - {run: get pods --kubeconfig=, env: {KUBECONFIG: a}}
      - {run: get pods --context=b --cluster=alpha -n x, env: {KUBECONFIG: 'a:b'}}
      - {run: get pods --context=nope --user=nope, env: {KUBECONFIG: a}}
      - {run: get pods --context= --as=jane, env: {KUBECONFIG: a}}
      - {run: get pods, env: {KUBECONFIG: '~/.kube/config'}, kubeconfig: *a}
      - {run: get pods -v=6, kubeconfig: *a}
      - {run: get pods, env: {KUBERNETES_MASTER: 'http://127.0.0.1:9'}, kubeconfig: *a}
      - {run: get pods, env: {POD_NAMESPACE: x, KUBECONFIG: b}}
      - {run: version, env: {KUBECONFIG: none}}
      - get pods -s ''
      - get pods -s 127.0.0.1:8001/a
      - get pods -s http://127.0.0.1:99999
      - get pods -s 'http://u:p@127.0.0.1:8001'
      - get pods -s 'http://127.0.0.1:8001?a=b'
      - {run: get pods, kubeconfig: "apiVersion: v1\nkind: Config\nclusters: null\nusers: null\n"}
      - {run: get pods, kubeconfig: "current-context: 5\n"}
      - {run: get pods, kubeconfig: "- a\n"}
      - {run: get pods, kubeconfig: "kind: Config\nclusters: [{name: c, cluster: {server: 'http://127.0.0.1:8001', nope: 1}}]\ncontexts: [{name: c, context: {cluster: c, namespace: Bad_Name}}]\ncurrent-context: c\n"}
      - {run: get pods, kubeconfig: "contexts: [{name: c, context: {}}, {name: c, context: {}}]\n"}
      - {run: get pods --cluster=c, kubeconfig: "clusters: [{name: c, cluster: {server: 'http://127.0.0.1:8001', insecure-skip-tls-verify: 'yes'}}]\n"}
      - {run: get pods --cluster=c, kubeconfig: "clusters: [{name: c, cluster: {server: 'http://127.0.0.1:8001', certificate-authority: none}}]\n"}
      - {run: get pods --cluster=c, kubeconfig: "clusters: [{name: c, cluster: {server: 'http://127.0.0.1:8001', proxy-url: 'ftp://a'}}]\n"}
  - group: kubeconfig
    prefix: get pods -s https://127.0.0.1:8443 --insecure-skip-tls-verify --user=u
    cases:
      - {run: '', kubeconfig: "users: [{name: u, user: {client-key: pki/admin.key}}]\n"}
      - {run: '', kubeconfig: "users: [{name: u, user: {client-certificate: pki/admin.crt, client-certificate-data: YQ==, client-key: pki/admin.key}}]\n"}
      - {run: '', kubeconfig: "users: [{name: u, user: {client-certificate-data: YQ==, client-key-data: YQ==}}]\n"}
      - {run: '', kubeconfig: "users: [{name: u, user: {tokenFile: t}}]\n", files: {~/.kube/t: ''}}
      - {run: '', kubeconfig: "users: [{name: u, user: {token: \"a\\nb\"}}]\n"}
      - {run: --token=abcdef.0123456789abcdef, kubeconfig: "users: [{name: u, user: {tokenFile: t}}]\n", files: {~/.kube/t: nope}}
      - {run: --as=ci, kubeconfig: "users: [{name: u, user: {token: abcdef.0123456789abcdef, as: jane, as-uid: '1'}}]\n"}
      - {run: '', kubeconfig: "users: [{name: u, user: {auth-provider: {name: azure}}}]\n"}
      - {run: '', kubeconfig: "users: [{name: u, user: {exec: {apiVersion: client.authentication.k8s.io/v1, interactiveMode: Maybe}}}]\n"}
      - {run: '', kubeconfig: "users: [{name: u, user: {exec: {command: ./none, apiVersion: client.authentication.k8s.io/v1, interactiveMode: IfAvailable}}}]\n"}
      - {run: '', kubeconfig: "users: [{name: u, user: {exec: {command: echo, args: ['{\"apiVersion\":\"client.authentication.k8s.io/v1\",\"kind\":\"ExecCredential\",\"status\":{\"token\":\"abcdef.0123456789abcdef\"}}'], apiVersion: client.authentication.k8s.io/v1, interactiveMode: Never}}}]\n"}
      - {run: --token=abcdef.0123456789abcdef, kubeconfig: &plug2 "users: [{name: u, user: {exec: {command: ./plug, apiVersion: client.authentication.k8s.io/v1, interactiveMode: Never}}}]\n", files: {~/.kube/plug: "#!/bin/sh\nexit 1\n"}}
      - {run: '', kubeconfig: *plug2, cache: cold, files: {~/.kube/plug: "#!/bin/sh\necho 'Log in first.' >&2\nexit 2\n"}}
      - {run: '', kubeconfig: *plug2, files: {~/.kube/plug: "#!/bin/sh\ncat <<E\napiVersion: client.authentication.k8s.io/v1\nkind: ExecCredential\nstatus: {token: nope}\nE\n"}}
      - {run: '', kubeconfig: *plug2, files: {~/.kube/plug: "#!/bin/sh\necho '{\"apiVersion\":\"client.authentication.k8s.io/v1\",\"kind\":\"ExecCredential\",\"status\":{}}'\n"}}
      - {run: '', kubeconfig: *plug2, files: {~/.kube/plug: "#!/bin/sh\necho '{\"token\":\"a\"}'\n"}}
  - group: misc
    with: [running, deployment, settings]
    cases:
      - version
      - version --client -o json
      - version --client=false --as=system:anonymous
      - {run: cluster-info -s http://127.0.0.1:9, direct: true}
      - descibe pod
      - list pods
      - pods
      - Get pods
      - set
      - rollout
      - create nope
      - delete -h
      - wait --help
      - options extra
      - api-resources --api-group=nope
      - api-resources --verbs=patch --api-group=policy -o wide
      - api-resources --sort-by=nope
      - api-versions extra
      - explain
      - explain deploy.spec.replicas
      - explain po.spec.containers.ports
      - explain hpa --api-version=autoscaling/v1
      - top pod nginx
      - scale deploy/web
      - scale deploy/nope --replicas=1
      - scale deploy web --replicas=-1
      - expose pod nginx --port=80 --target-port=http --name=a -o yaml
      - expose cm settings --port=80
      - expose pod nope --port=80
      - set image pod nginx '*=nginx:1.30' --dry-run=client -o name
      - set image deploy/web nginx=nginx
      - set resources deploy web --limits=cpu=1
      - rollout status deploy/web --timeout=1s
      - rollout undo deploy/web
      - rollout pause deploy/web
      - autoscale deploy web --max=3
      - "patch cm settings -p 'data: {color: null}' -o yaml"
      - patch cm settings --type=json -p '[{"op":"remove","path":"/nope"}]'
      - patch cm settings --type=json -p '{}'
      - patch pod nope -p '{}'
      - patch pod nginx -p '{"metadata":{"labels":{"a":"b"}}}' --dry-run=client -o jsonpath={.metadata.labels}
      - patch pod nginx --subresource=status --type=merge -p '{"status":{"message":"a"}}'
      - uncordon node-1
      - taint node node-1 a=b:NoSchedule --dry-run=server
      - taint node node-1 a=b:Nope
      - debug nginx --image=busybox -c d
      - create token nope
  - group: run
    prefix: run
    cases:
      - debug --image=nicolaka/netshoot --restart=Never --command -- tail -f /dev/null
      - db --image postgres:17 --env POSTGRES_PASSWORD='p@ss w0rd!' --port 5432 -l app=db,tier=back
      - nginx --image=nginx:latest --image-pull-policy=IfNotPresent --restart=OnFailure -n team-a
      - nginx --image=docker.io/library/nginx:1.29-alpine
      - nginx --image=nginx:1.29@sha256:27571cd3b86de30d0e7c261d8e87e0ac1e943bf41c79022964bbd9194369173
      - nginx --image=Nginx/web
      - nginx --image=nginx/
      - nginx --image=nginx:.a
      - nginx nginx
      - nginx --image nginx --port=1e3
      - nginx --image nginx --port=0x50
      - nginx --image nginx --env=.=1
      - nginx --image nginx --env='A=日本語 😀'
      - "nginx --image nginx --env='A=a\tb\\c'"
      - nginx --image nginx --labels='app=a b'
      - nginx --image nginx --labels=kubernetes.io/name=a,z=,A=b
      - nginx --image nginx --labels app=web --labels ''
      - nginx --image nginx --annotations=a=b=c
      - nginx --image nginx --annotations=kubernetes.io/config.mirror=x
      - nginx --image nginx --annotations=-
      - nginx --image nginx -- --image other
      - nginx --image nginx arg --port 80 more
      - pod nginx --image nginx
      - nginx --image nginx --restart=Never --restart=x
  - group: run-flags
    prefix: run nginx --image nginx
    cases:
      - -qit --attach=false
      - -lapp=web -oname
      - -l=app=web -o=name
      - --namespace
      - --namespace= --field-manager kubectl
      - --wait=no
      - --force=TRUE
      - --timeout=
      - --timeout=1us
      - --grace-period=0x10
      - --grace-period=1_0
      - --grace-period=
      - --pod-running-timeout=0s
      - --request-timeout=1h
      - --request-timeout=1d
      - --save-config=false --record=true -o jsonpath={.metadata.annotations}
      - --kubeconfig=none
      - --user=nope
      - --cluster=nope
      - --env
      - -=x
      - --=x
      - -é
      - --replicas 3
      - --name=a
      - -e A=1
      - -p 80
      - -d
      - --vmodule=x
      - --output-version=v1
      - --logtostderr
  - group: run-dryrun
    prefix: run nginx --image nginx
    cases:
      - --dry-run=client -o yaml --restart=Never --command -- sh -c 'echo "$A" && exit 1'
      - --dry-run=client -o yaml --annotations='note=word word word word word word word word word word word word word word word word word word'
      - "--dry-run=client -o yaml --annotations='a=x: y' --annotations='b=x #y' --annotations='c=\"q\"' --annotations='d=a\tb' --annotations='e=x '"
      - "--dry-run=client -o yaml -- ' a\nb' 'a\n\n' 'a \nb' 😀"
      - --dry-run=client -o yaml --labels=a10=x,a9=y,A=z,a_b=1,a-b=2
      - "--dry-run=client -o kyaml -- 'a\nb' 1 true ''"
      - --dry-run=client -o json --expose --port=80
      - --dry-run=client -o NAME
      - --dry-run=client -o json=x
      - --dry-run=client -o yaml --template={{.kind}}
      - --dry-run=client -o jsonpath='{.spec.containers[0].nope}' --allow-missing-template-keys=false
      - --dry-run=client -o jsonpath='{.spec.containers[?(@.name=="nginx")].image}{"\t"}x'
      - --dry-run=client -o jsonpath='{$.kind}{@.kind}{}'
      - --dry-run=client -o jsonpath='{end}'
      - --dry-run=client -o jsonpath='{.spec.containers[a]}'
      - --dry-run=client -o jsonpath-as-json='{.nope}'
      - --dry-run=client -o go-template='{{.}}'
      - --dry-run=client -o go-template='{{if}}'
      - --dry-run=client -o go-template='{{range .kind}}{{end}}'
      - --dry-run=client -o go-template='{{len .nope}}'
      - --dry-run=client -o go-template='{{eq .kind 1}}'
      - --dry-run=client -o go-template='{{printf "%d %s %v" .kind 1 .status}} {{print 1 2 "a"}}'
      - --dry-run=client -o go-template='{{define "a"}}{{.kind}}{{end}}{{template "a" .}}'
      - --dry-run=server -o yaml --show-managed-fields --field-manager=me
      - --dry-run=server --expose --port=80 -o name
      - {run: --dry-run=client -o templatefile --template=t, files: {t: "{{.kind}}\n"}}
      - {run: --dry-run=client, kubeconfig: *admin, cache: cold}
  - group: run-overrides
    prefix: run nginx --image nginx --dry-run=client -o json
    cases:
      - --overrides='{"spec":{"affinity":{"nodeAffinity":{}},"nodeSelector":{},"tolerations":[]}}'
      - --overrides='{"spec":{"containers":[{"name":"a","livenessProbe":{"httpGet":{"port":"http"}},"ports":[{}]}]}}'
      - --overrides='{"spec":{"containers":[null]}}'
      - --overrides='{"metadata":{"creationTimestamp":"today"}}'
      - --overrides='{"metadata":{"labels":{"a":1}}}'
      - --overrides='{"metadata":{"annotations":{"z":"1","a":"2"}}}'
      - --overrides='{"spec":{"priority":99999999999}}'
      - --overrides='{"kind":null}'
      - --overrides='{"apiVersion":"a/b/c"}'
      - --overrides=' '
      - --overrides=1
      - --override-type=strategic --overrides='{"spec":{"$patch":"replace","containers":[{"name":"a"}]}}'
      - --override-type=strategic --overrides='{"metadata":{"labels":{"run":null}}}'
      - --override-type=strategic --overrides='{"spec":{"$patch":"nope"}}'
      - --override-type=strategic --overrides=null
      - --override-type=json --overrides='[{"op":"move","from":"/nope","path":"/a"}]'
      - --override-type=json --overrides='[{"op":"add","path":"kind","value":1}]'
      - --override-type=json --overrides='[{"op":"add","path":"/spec/hostname"}]'
      - --override-type=Merge --overrides='{}'
  - group: run-attach
    prefix: run nginx --image nginx
    cases:
      - {run: -it --rm, later: [running], log: "a\n"}
      - {run: -i --rm -q --restart=Never, later: [running, failed], log: "a\n"}
      - {run: --attach --restart=OnFailure --pod-running-timeout=2s, later: [failed], log: "a\n", unstable: *late}
      - {run: --attach --restart=Never -o yaml --rm, later: [completed]}
      - {run: --attach --rm --restart=Never --force, later: [completed], log: ''}
      - {run: --attach --rm --restart=Never --cascade=foreground, later: [completed], log: ''}
      - {run: --attach --restart=Never, later: [~pending]}
      - {run: --stdin --tty --quiet, later: [running]}
      - {run: --attach --expose --port=80 -o name, later: [completed], log: "a\n"}
      - {run: --attach -v=6 --restart=Never, later: [completed], log: "a\n"}
  - group: run-server
    prefix: run nginx --image nginx
    cases:
      - --as=system:anonymous -n team-a
      - --as=jane --as-group=
      - --as='é x'
      - -n restricted --overrides='{"spec":{"securityContext":{"runAsNonRoot":true}}}'
      - -n quota --dry-run=server
      - {run: '', inject: {on: POST, status: 405, body: ''}}
      - {run: '', inject: {on: POST, status: 408, body: late}}
      - {run: '', inject: {on: POST, status: 415, body: what}}
      - {run: '', inject: {on: POST, status: 501, body: "two\nlines\n"}}
      - {run: '', inject: {on: POST, status: 429, times: 1, headers: {Retry-After: '1'}, body: '{"kind":"Status","apiVersion":"v1","status":"Failure","reason":"TooManyRequests","code":429}'}}
      - {run: '', inject: {on: POST, status: 422, body: '{"kind":"Status","apiVersion":"v1","status":"Failure","reason":"Invalid","message":"policy says no","details":{"name":"nginx","kind":"pods","causes":[{"message":"no"}]},"code":422}'}}
      - {run: '', inject: {on: POST, status: 403, body: '{"kind":"Status","message":"no"}'}}
      - {run: '', inject: {on: POST, status: 201, body: ''}}
      - {run: '', inject: {on: POST, status: 201, body: '{"kind":"Nope","apiVersion":"v1"}'}}
      - {run: '', inject: {on: POST, status: 301, headers: {Location: /a}}}
      - {run: -v=6, inject: {on: POST, status: 429, times: 1, headers: {Retry-After: '1'}}}
      - {run: '', cache: cold, inject: {on: 'GET /apis', status: 200, body: '{}'}}
      - {run: '', cache: cold, inject: {on: 'GET /api\?', status: 503, body: wait}}
      - {run: '', cache: cold, inject: {on: 'GET /apis', times: 1}}
      - {run: -s https://127.0.0.1:8444, kubeconfig: *admin, cache: cold}
      - {run: -s https://127.0.0.1:6443 --client-certificate=../.kube/pki/old-admin.crt --client-key=../.kube/pki/old-admin.key, kubeconfig: *admin}
      - {run: --client-certificate=../.kube/pki/admin.key, kubeconfig: *admin}
      - {run: --client-certificate=../.kube/pki/ca.crt --client-key=../.kube/pki/ca.key, kubeconfig: *admin}
      - {run: -s https://127.0.0.1:8001, kubeconfig: *admin, cache: cold}
      - {run: --as=jane --token=abcdef.0123456789abcdef, kubeconfig: *admin}
  - group: get
    prefix: get
    with: [initializing, others, service, deployment]
    cases:
      - pods -o wide -A --show-labels -L env
      - pod web waiting -o wide
      - svc,deploy,po -o name -l app=web
      - svc nginx -o jsonpath='{.spec.ports[0].nodePort}'
      - services kubernetes -o yaml
      - all -A
      - all --no-headers
      - all nginx
      - nodes,pods -A --no-headers
      - node node-1 -o json
      - nodes -o jsonpath='{.items[*].status.addresses[?(@.type=="InternalIP")].address}'
      - namespaces --show-labels
      - pods --selector=env=prod --output=name
      - pods -l 'env in (prod),!x' --ignore-not-found
      - pods -l ''
      - pods --field-selector=metadata.namespace=team-a -A
      - pods --field-selector=status.phase=Nope
      - pods -n nope -o json
      - pods -n team-a api -o custom-columns=:metadata.name
      - pods -o custom-columns=A:.metadata.name --show-kind -A
      - pods -o custom-columns='N:.metadata.name,R:.status.conditions[?(@.type=="Ready")].status'
      - pods -o wide --server-print=false --no-headers
      - pod nope -o name --ignore-not-found
      - pod nope web --ignore-not-found -o yaml
      - pod/nope svc/nope
      - pod web -o json --show-managed-fields
      - pod web --show-kind -o name
      - pods web -o jsonpath='{.metadata.creationTimestamp}{"\n"}{.metadata.generation}{.spec.enableServiceLinks}'
      - pod.
      - .pods
      - pods,
      - POD/web
      - deployment.v2.apps
      - replicasets.extensions
      - ing,netpol,pvc
      - crd
      - leases -A
      - priorityclasses
      - pods --raw /api
      - pods --watch=false
      - pods -R
      - pods -k a
      - {run: pods -o yaml, kubeconfig: *a}
      - {run: pods, inject: {on: pods, status: 410, body: '{"kind":"Status","apiVersion":"v1","status":"Failure","reason":"Expired","message":"too old","code":410}'}}
      - {run: pods, inject: {on: pods, status: 200, body: '{"kind":"PodList","apiVersion":"v1","items":[]}'}}
      - {run: pods --request-timeout=1s, inject: {on: pods, delaySeconds: 2}, unstable: *slow}
      - {run: pods -v=7, kubeconfig: *admin}
      - {run: pod web -o name -v=9}
      - {run: pods -w -o wide -n team-a, later: [-others], endsWatch: true}
      - {run: pod/web -w --no-headers, later: [~others, -others], endsWatch: true}
      - {run: svc -w -o name, later: [-service], endsWatch: true}
      - {run: nodes --watch-only, endsWatch: true}
      - {run: pods -w, inject: {on: watch, status: 200, body: "{\"type\":\"ERROR\",\"object\":{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"status\":\"Failure\",\"message\":\"too old\",\"reason\":\"Expired\",\"code\":410}}\n"}}
  - group: describe
    prefix: describe
    cases:
      - {run: pod nginx, with: [initializing, events]}
      - {run: pod nginx, with: [nominated]}
      - {run: pod nginx, with: [gated]}
      - {run: pods nginx nginx, with: [pending]}
      - {run: pod nginx --show-events, with: [completed, events]}
      - {run: pods --show-events, with: [pending, others, events]}
      - {run: pod nginx -l a=b, with: [pending]}
      - {run: pod nginx -n team-a}
      - {run: pods -A -l app=none}
      - {run: node node-1, with: [initializing, others]}
      - {run: nodes -l a=b}
      - {run: svc, with: [service]}
      - {run: deployment/web, with: [deployment, events]}
      - {run: event nginx.3, with: [events]}
      - {run: configmap settings, with: [settings]}
      - {run: pod/nope pod/nginx, with: [pending]}
      - ns team-a
      - ip
      - lease -n kube-system
      - apiservice v1.
      - flowschema exempt
  - group: events
    with: [events]
    cases:
      - events --types=Normal --for Pod/nginx
      - events --for node/node-1 -A
      - events --types=
      - events -o kyaml --types=Warning
      - events -o go-template='{{len .items}}'
      - events -l a=b
      - {run: events -w --types=Warning -o name, endsWatch: true}
      - get events -n empty
      - get events --field-selector reason=BackOff -o custom-columns=R:.reason,C:.count
  - group: apply
    files: {pod.yaml: *pod, map.yaml: *map}
    cases:
      - apply --filename=pod.yaml --namespace=limited --output=name
      - apply -f pod.yaml --server-side -n nope
      - apply -f pod.yaml --server-side --as=jane
      - apply -f pod.yaml --dry-run
      - apply -f pod.yaml -o wide
      - apply -f map.yaml --prune -l a=b
      - apply -f map.yaml --prune --all --prune-allowlist=core/v1/ConfigMap --dry-run=client
      - apply -f /home/user/work/map.yaml
      - apply -f ../work/map.yaml -f none
      - apply -f . --dry-run=client
      - apply -f ''
      - {run: apply -f pod.yaml --validate=warn, kubeconfig: *admin, cache: openapi}
      - {run: apply -f pod.yaml, inject: {on: openapi, status: 500, body: no}}
      - {run: apply -f pod.yaml, inject: {on: openapi/v3, status: 404, body: no}}
      - {run: apply -f pod.yaml --force, with: [two]}
      - {run: apply -f map.yaml --server-side --force-conflicts -o yaml, with: [settings]}
      - {run: apply -f map.yaml --dry-run=client -o json, with: [settings]}
      - {run: apply -f -, stdin: "apiVersion: v1\r\nkind: ConfigMap\r\nmetadata:\r\n  name: a\r\n"}
      - {run: apply -f -, stdin: "apiversion: v1\nKind: Pod\n"}
      - {run: apply -f -, stdin: "apiVersion:v1\nkind:Pod\n"}
      - {run: apply -f -, stdin: "apiVersion: apps/v1\nkind: Pod\nmetadata: {name: a}\n"}
      - {run: apply -f -, stdin: "apiVersion: v1\nkind: Pod\nmetadata: a\n"}
      - {run: apply -f -, stdin: "apiVersion: v1\nkind: Pod\nmetadata: {name: A_b}\nspec: {containers: [{name: a}]}\n"}
      - {run: apply -f -, stdin: "apiVersion: v1\nkind: Pod\nmetadata: {name: a/b}\n"}
      - {run: apply -f -, stdin: "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {containers: [{name: a, image: a, env: [{name: A, value: 1.0}], resources: {limits: {cpu: 0.5, memory: 1e9}}}]}\n"}
      - {run: apply -f -, stdin: "apiVersion: v1\nkind: Pod\nmetadata:\n  name: {{ .Values.name }}\n"}
      - {run: apply -f -, stdin: "apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\nspec:\n  containers:\n  - name: a\n  image: a\n"}
      - {run: apply -f -, stdin: "apiVersion: v1\nkind: List\nitems: []\n"}
      - {run: apply -f - --validate=false, stdin: "kind: Pod\nmetadata: {name: a}\n"}
      - {run: apply -f - --server-side, stdin: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\nnope: 1\n"}
      - {run: apply -f - --server-side, stdin: "apiVersion: v1\nkind: ConfigMap\nmetadata: {generateName: a}\n"}
      - {run: apply -f - -f -, stdin: *map}
      - create -f pod.yaml -n warned --warnings-as-errors
      - create -f map.yaml -l a=b
      - create -f map.yaml --raw /api/v1/namespaces/default/configmaps
      - {run: create -f map.yaml --dry-run=server, with: [settings]}
      - create serviceaccount a -o name
      - create service clusterip a --tcp=80:8080 --dry-run=client -o yaml
      - create cronjob a --image=b --schedule='* * * * *'
      - create role a --verb=get --resource=pods,deploy --dry-run=client -o yaml
      - {run: replace -f pod.yaml --dry-run=client -o name}
      - {run: replace -f pod.yaml, with: [running]}
      - {run: replace -f pod.yaml --force --timeout=1s, with: [running]}
      - {run: diff -f pod.yaml --show-managed-fields, with: [pending]}
      - diff -f none
  - group: delete
    prefix: delete
    with: [gated, others, settings, deployment]
    unstable: *late
    cases:
      - deploy web
      - deployments.apps/web --cascade=orphan --wait=false
      - cm --all
      - secret login --dry-run=server -o name
      - pod web --force --wait=false
      - pod web --grace-period=0 --force -o name
      - pods -l app=web --now --wait=false
      - pods --all --field-selector a=b
      - pod nginx -n nope
      - pod nginx -n ''
      - pod a/b
      - pod nginx --as=jane
      - pod/nginx waiting
      - nodes --all --dry-run=client
      - all --all --dry-run=client
      - pod nginx --ignore-not-found=x
      - pod nginx -v=6
      - {run: pods -l app=none -i, stdin: "y\n"}
      - {run: pod nginx -i --dry-run=client, stdin: "yes\n"}
      - {run: pod nginx, inject: {on: DELETE, status: 500, body: no}}
  - group: label
    with: [pending, others]
    cases:
      - label pods nginx web tier=a -o jsonpath={.metadata.labels}
      - label po nginx run=nginx a=b
      - label pod nginx run- run=a
      - label pod nginx run= --overwrite
      - label pod nginx a/b/c-
      - label pod nginx -- -a=b
      - label pods --all a=b -n empty
      - label pod nginx --all a=b
      - label pod nginx --local a=b
      - label node node-1 node-role.kubernetes.io/worker= --dry-run=server
      - label pods -l env --list --overwrite -o name
      - label podz a b=c
      - annotate pod/nginx a=1 b=2 --field-manager=me -o yaml
      - annotate pod nginx a
      - annotate pod nginx a=b a-
      - annotate pods a=b
      - annotate
  - group: logs
    with: [initializing, others]
    log: "a\nb\n"
    cases:
      - logs nginx
      - logs nginx -c setup -f --tail=1
      - logs web -c ''
      - logs web -p -f
      - logs web --since=2h45m --limit-bytes=100
      - logs web --since=-1s
      - logs web --since=100ms
      - logs web --since-time=2026-13-01T00:00:00Z
      - logs web --since-time=2026-01-01T00:00:00.5Z
      - logs -l app=web --tail=3 --all-containers
      - logs -l 'a in'
      - logs -l app=web --max-log-requests=0 -f
      - logs pod/
      - logs ''
      - logs job/a
      - logs web -A
      - logs web -v=6
      - {run: logs web -f, log: null}
      - exec web -c nginx -it -- sh -c 'ls /'
      - exec web --
      - exec nginx -c setup -- ls
      - exec pod/web -n nope -- ls
      - attach pod web -q
      - attach
      - port-forward web 0:80 --address=nope
      - port-forward web :80
      - port-forward web 80:99999
      - cp web:a web:b
  - group: wait
    prefix: wait
    with: [pending, others]
    unstable: *late
    cases:
      - {run: --for=condition=Ready pod -l run=nginx --timeout=10s, later: [creating, crashing, running]}
      - {run: "--for=jsonpath={.spec.nodeName}=node-1 pod/nginx -o name", later: [creating]}
      - {run: --for=delete pod/nginx -o name, later: [-pending]}
      - {run: --for=condition=Ready pod/nginx, inject: {on: watch, status: 500, times: 1, body: no}, later: [running]}
      - --for=condition=PodScheduled=false pod/nginx --timeout=500ms
      - --for=condition=Ready pod/web pod/nginx --timeout=1s
      - --for=condition=Ready pod/nginx pod/web --timeout=1s
      - --for=condition=Ready pod web -n team-a
      - --for=condition=Ready pod/web -o wide
      - --for=condition=Ready=True=x pod/web --timeout=0
      - --for=condition pod/web
      - --for= pod/web
      - --for=delete --for=create pod/web --timeout=0
      - --for=delete pods --all --timeout=0
      - --for=create pod/nope --timeout=0
      - --for=create podz/a
      - --for=jsonpath={.metadata.generation}=1 pod/web
      - --for=jsonpath={..phase}=Running pod/web
      - --for=jsonpath={.status.phase}==Running pod/web
      - --for=condition=Available deploy/web
  - group: auth
    prefix: auth
    cases:
      - can-i delete nodes/node-1 --as=jane
      - can-i watch po -n team-a --as=jane -q
      - can-i get pods/log -n team-a --as=jane
      - can-i create deployments.v1.apps
      - can-i approve signers
      - can-i bind clusterroles -n x
      - can-i get pods,svc
      - can-i get / --as=jane
      - can-i get all
      - can-i --list --as=jane --as-group=dev -n nope
      - can-i get pods -v=8
      - whoami -o kyaml
      - {run: whoami --token=nope -s https://127.0.0.1:8443 --insecure-skip-tls-verify, direct: true}
      - {run: whoami, inject: {on: POST, status: 404, body: no}}
  - group: config
    prefix: config
    direct: true
    files: {a: *a, b: *b}
    env: {KUBECONFIG: 'a:b'}
    cases:
      - view --flatten
      - view --minify --context=b --raw
      - view -o jsonpath='{.users[?(@.name=="bob")].user.password}'
      - view -o jsonpath={.current-context}
      - view --merge=false --kubeconfig=b
      - view -o wide
      - get-contexts b a
      - get-users
      - use-context b
      - use-context ''
      - use-context a b
      - set-context --current --namespace=x --cluster=both
      - set-context b --user=
      - set-cluster both --server=http://x
      - set-cluster tls --insecure-skip-tls-verify=false
      - set-cluster tls --certificate-authority=../.kube/pki/ca.crt
      - set-credentials bob --token=t
      - set-credentials alice --client-key=none --embed-certs
      - set-credentials x
      - set users.bob.password x
      - set users.x.exec.command y
      - set contexts.a.nope x
      - set preferences.colors false
      - set clusters.tls.insecure-skip-tls-verify maybe
      - unset users.bob.password
      - unset preferences
      - unset nope
      - rename-context b c
      - delete-cluster both
      - delete-user nope
      - ''
  - group: kubeconfig
    direct: true
    cases:
      - {run: get pods --context=b, kubeconfig: *b, env: {KUBECONFIG: ':'}}
      - {run: get pods --user=bob --cluster=tls -v=7, kubeconfig: *b}
      - {run: get pods --cluster=both, kubeconfig: *a}
      - {run: get pods -s http://127.0.0.1:8001 --context=nope, kubeconfig: *a}
      - {run: get nodes --kubeconfig=/home/user/.kube/config, kubeconfig: *admin}
      - {run: get pods --kubeconfig=/home/user/.kube/config}
      - {run: get pods --kubeconfig=sub/c, files: {sub/c: *admin}}
      - {run: get pods, kubeconfig: "apiVersion: v1\n"}
      - {run: get pods, kubeconfig: "# nothing\n"}
      - {run: get pods, kubeconfig: "clusters:\n- name: a\n  cluster:\n  server: x\ncurrent-context: a\n"}
      - {run: get pods, kubeconfig: "clusters:\n\t- name: a\n"}
      - {run: get pods, kubeconfig: '{"clusters": [}'}
      - {run: get pods, kubeconfig: "contexts: [{name: c}]\ncurrent-context: c\n"}
      - {run: get pods, kubeconfig: "contexts: [{name: c, context: {cluster: c}}]\nclusters: [{name: c, cluster: {server: 8001}}]\ncurrent-context: c\n"}
      - {run: get pods, kubeconfig: "contexts: [{name: c, context: {cluster: c}}]\nclusters: [{name: c, cluster: {server: 'http://127.0.0.1:8001'}}]\nCurrent-Context: c\n"}
      - {run: get pods, kubeconfig: "current-context: a\ncurrent-context: b\n"}
      - {run: get pods, kubeconfig: "current-context: a\n---\ncurrent-context: b\n"}
      - {run: get pods, env: {KUBERNETES_SERVICE_HOST: 127.0.0.1}, kubeconfig: *a}
      - {run: get pods, env: {HTTP_PROXY: 'http://127.0.0.1:10'}, kubeconfig: *a}
      - {run: get pods, env: {KUBECTL_COMMAND_HEADERS: 'false'}, kubeconfig: *a}
      - {run: get pods, env: {KUBECACHEDIR: /home/user/c}, kubeconfig: *a}
      - {run: get pods, env: {DISABLE_HTTP2: 'true'}, kubeconfig: *admin}
  - group: misc
    with: [pending, deployment]
    cases:
      - {run: help get, direct: true}
      - {run: help config view, direct: true}
      - {run: -h, direct: true}
      - {run: --version, direct: true}
      - {run: crate -f a, direct: true}
      - {run: ls, direct: true}
      - {run: rollout nope, direct: true}
      - {run: create deployment, direct: true}
      - {run: top, direct: true}
      - {run: version -o json -s http://127.0.0.1:9, direct: true}
      - {run: api-resources -s http://127.0.0.1:9, direct: true}
      - {run: api-resources -o wide --api-group=batch, cache: cold}
      - explain pods
      - explain svc.spec.ports --recursive
      - explain pod.spec.containers.resources.limits
      - explain pod spec
      - expose pod nginx --port=80 --protocol=UDP --selector=a=b --dry-run=client -o json
      - expose deploy/web --port=80
      - scale --replicas=0 deploy --all --dry-run=server
      - set image pod/nginx nginx
      - set image deploy/web nginx=nginx:1.30 -o name
      - set env deploy/web --list
      - set serviceaccount deploy/web a
      - rollout restart deploy/nope
      - rollout status pod/nginx
      - rollout resume deploy/web
      - patch deploy web -p '{"spec":{"replicas":3}}' --dry-run=server
      - patch deploy web --subresource=scale --type=merge -p '{"spec":{"replicas":1}}'
      - patch pod nginx --type=merge -p '[]'
      - patch pod nginx -p '{"spec":{"containers":[{"image":"a"}]}}'
      - patch pod -p '{}'
      - cordon node-1 --dry-run=server
      - drain nope
      - top pods -A
      - {run: edit deploy web, env: {KUBE_EDITOR: 'sed -i s/replicas:.2/replicas:\ 3/'}}
  - group: get
    with: [running, others, service, settings, rolledOut, workloads, misc]
    cases:
      - get deploy,rs,po -o wide
      - get all -A
      - get all -l app=shop --show-labels
      - get all -o name
      - get deploy shop -o yaml
      - get deploy/shop svc/nginx
      - get deployments.apps
      - get deploy shop --subresource=scale
      - get deploy shop --subresource=status -o json
      - get sts,ds,job,cj
      - get pv,pvc,sc
      - get ing,netpol,pdb,hpa
      - get ep
      - get endpointslices -o wide
      - get cs
      - get secret login -o jsonpath={.data.user}
      - get secret login -o go-template='{{.data.user | base64decode}}'
      - get secret login -o go-template='{{range $k,$v := .data}}{{printf "%s=%s\n" $k ($v|base64decode)}}{{end}}'
      - get cm settings -o yaml
      - get ns --show-labels
      - get no -L kubernetes.io/hostname
      - get nodes -o jsonpath='{.items[*].status.addresses[?(@.type=="InternalIP")].address}'
      - get nodes -o custom-columns='NAME:.metadata.name,TAINTS:.spec.taints[*].effect,CPU:.status.capacity.cpu'
      - get nodes -o custom-columns=NAME:.metadata.name,T:.spec.taints --no-headers
      - get pods -A -o jsonpath='{..image}'
      - get pods --sort-by='.status.containerStatuses[0].restartCount'
      - get pods -A --sort-by=.metadata.namespace
      - get all --sort-by=.metadata.name
      - get clusterroles --sort-by=.metadata.creationTimestamp
      - get clusterroles --sort-by=.metadata.name -o name
      - get clusterroles --sort-by=.kind -o custom-columns=N:.metadata.name
      - get pv --sort-by=.spec.capacity.storage
      - get pods --sort-by=name
      - get pods --sort-by=.metadata.labels
      - get pods --sort-by=.spec.containers -o name
      - get pods --sort-by=.status.containerStatuses[0].ready -o wide
      - get pods -o=custom-columns='DATA:spec.containers[*].image'
      - get pods -o custom-columns='DATA:metadata.labels'
      - get pods -o wide --field-selector spec.nodeName=node-1,status.phase!=Failed
      - get pods -l '!app'
      - get pods -l 'app notin (web)' -o name
      - get pod nginx -l app=web
      - get pod nginx -A
      - get pods svc
      - get pods, svc
      - get Pods
      - get pod nginx -o yml
      - get pods -owide -ndefault
      - get pods --all
      - get pods -a
      - get pods --wide
      - get pods --export
      - get logs nginx
      - get containers
      - get nginx
      - get pod/nginx web
      - get pods -o jsonpath
      - get pods -o jsonpath=.items[*].metadata.name
      - get pod nginx -o jsonpath='{.metadata.labels.app\.kubernetes\.io/name}'
      - get pod nginx -o jsonpath="{.spec.containers[*]['name','image']}"
      - get pods -o kyaml -l app=web
      - get crd
      - get apiservices
      - get --raw /healthz
      - get --raw '/readyz?verbose'
      - get --raw /version
      - get roles,rolebindings -A
      - get quota,limits -A
      - get sa default -o yaml
      - get pods -v=7
      - get pods -v=9 -l app=web
      - get pod nope -v=8
      - get pods -o json -l app=web -v=8
      - get pods -v=5
      - {run: get pods -v=6, cache: cold}
      - {run: get pods -v=7, cache: cold}
      - {run: get pods -w -v=6, endsWatch: true}
      - {run: get pods -w -v=8 -l app=web, endsWatch: true}
      - {run: get deploy -w, endsWatch: true}
      - {run: 'get pods,svc -w'}
      - {run: get pods -A -w --show-labels, endsWatch: true, later: ['~running']}
      - {run: "get pod nginx -w -o jsonpath='{.status.phase}{\"\\n\"}'", endsWatch: true, later: [completed]}
      - {run: 'get pods -w -o custom-columns=N:.metadata.name,P:.status.phase', endsWatch: true, later: [completed]}
      - {run: get pod nginx -w -o yaml, endsWatch: true, later: [completed]}
  - group: describe
    prefix: describe
    with: [running, service, settings, rolledOut, workloads, misc, events]
    cases: [deploy shop, deploy, rs, rs/shop-new, sts db, ds agent, job once, cronjob nightly, svc nginx, svc, cm settings, secret login, pvc data, pv disk, sc fast, ing shop, netpol shop, pdb shop, hpa shop, endpointslice nginx-1, ep kubernetes, ns default, ns quota, quota -n quota, sa default, role read -n team-a, rolebinding -n team-a, clusterrole view, clusterrole admin, clusterrolebinding cluster-admin, priorityclass, nodes, all, pod shop, pods -A, po nginx shop-new-1, nginx, '', pod nginx -o yaml, pod nginx -n nope, event nginx.2, servicecidr, apiservice v1.apps, flowschema exempt, lease -n kube-system, pod/nginx svc/nginx, 'pod,svc nginx', pod nginx -v=6, pod nginx -v=7, pod nginx -v=8, deploy shop --show-events=false, node node-1 -v=6, pods --chunk-size=1, ipaddress 10.96.0.1, prioritylevelconfiguration system]
  - group: run
    cases:
      - run busybox --image=busybox --restart=Never -- /bin/sh -c 'while true; do date; sleep 1; done'
      - run hazelcast --image=hazelcast/hazelcast --env="DNS_DOMAIN=cluster" --env="POD_NAMESPACE=default" --port=5701
      - run nginx --image=nginx --requests=cpu=100m
      - run nginx --image=nginx --serviceaccount=x
      - run nginx -image nginx
      - run nginx image=nginx
      - run nginx --image = nginx
      - run nginx –image nginx
      - run nginx --image nginx --port 80:80
      - run nginx --image nginx --port 80 --port 443
      - run nginx --image nginx --port 80/TCP
      - run nginx --image nginx --label app=web
      - run nginx --image nginx --dry-run client -o yaml
      - run nginx --image nginx --dry-run=true -o yaml
      - run nginx --image nginx --dry-run=Client
      - run nginx --image nginx --restart Never --command sleep 3600
      - run nginx --image nginx --command=sleep
      - run nginx --image nginx --dry-run=client -o yaml -n team-a --expose --port 80 --env A=1
      - run nginx --image nginx --dry-run=server -o json --expose --port 80
      - run nginx --image nginx --expose --port 80 -o name
      - run nginx.a --image nginx --expose --port 80
      - run 1nginx --image nginx --expose --port 80
      - run nginx --image nginx --expose --port 80 -v=6
      - run nginx --image nginx --expose --port 80 -v=9
      - run nginx --image nginx -v=7 -n nope
      - run Nginx --image nginx -v=8
      - run nginx --image nginx -v=4
      - run nginx --image nginx -v=5
      - run nginx --image nginx --v 2 -n warned
      - run nginx --image nginx --dry-run=client -v=8
      - {run: run nginx --image nginx -v=6, cache: cold}
      - {run: run nginx --image nginx -v=8, cache: cold}
      - {run: run nginx --image nginx -v=9, cache: cold}
      - {run: run nginx --image nginx -v=9, kubeconfig: *admin}
      - {run: run nginx --image nginx -v=7 --token abcdef.0123456789abcdef, kubeconfig: *admin}
      - {run: run nginx --image nginx -v=6, kubeconfig: *admin, cache: cold}
      - {run: run nginx --image nginx -v=6, with: [running]}
      - run nginx --image nginx -v=6 -s http://127.0.0.1:9
      - run nginx --image nginx --overrides='{"spec":{"nodeName":"node-1","hostNetwork":true,"hostPID":true}}' -o yaml
      - run nginx --image nginx --overrides='{"spec":{"imagePullSecrets":[{"name":"reg"}]},"metadata":{"namespace":"team-a"}}'
      - run nginx --image nginx --overrides='{"spec":{"containers":[{"name":"nginx","resources":{"limits":{"cpu":0.5,"memory":"1024Mi"}}}]}}' --override-type=strategic --dry-run=client -o yaml
      - run nginx --image nginx --overrides='{"spec":{"containers":[{"name":"nginx","resources":{"limits":{"memory":"1GB"}}}]}}' --override-type=strategic
      - run nginx --image nginx --overrides='{"spec":{"hostNetwork":"true"}}'
      - run nginx --image nginx --overrides='{"spec":{"nodeSelector":{"a":1}}}'
      - run nginx --image nginx --overrides='{"spec":{"containers":{"name":"a"}}}'
      - run nginx --image nginx --overrides='{"spec":{"template":{"spec":{"nodeName":"a"}}}}'
      - run nginx --image nginx --overrides="{'spec':{}}"
      - run nginx --image nginx --overrides='{"spec":{"nodeName":"a",}}'
      - run nginx --image nginx --overrides='{"apiVersion":"extensions/v1beta1"}'
      - run nginx --image nginx --overrides='{"metadata":{"name":"other"}}' --expose --port 80
      - run nginx --image nginx --override-type=json --overrides='[{"op":"replace","path":"/spec/containers/0/image","value":"b"},{"op":"add","path":"/spec/containers/-","value":{"name":"c","image":"c"}}]'
      - run nginx --image nginx --override-type=json --overrides='{"spec":{}}'
      - run nginx --image nginx --overrides='[{"op":"add"}]'
  - group: run-attach
    prefix: run nginx --image nginx
    log: "hello\n"
    cases:
      - {run: --rm -i --restart=Never -- echo hello, later: [completed]}
      - {run: --rm -it --restart=Never -- sh, later: [creating, failed]}
      - {run: --rm -it -- sh, later: [creating, running]}
      - {run: -i --restart=OnFailure, later: [completed], stdin: "ls\n"}
      - {run: --attach --rm -q --restart=Never, later: [failed]}
      - {run: --attach --rm --expose --port 80 --restart=Never, later: [completed]}
      - {run: --attach --restart=Never -o yaml, later: [completed]}
      - {run: --attach --restart=Never, later: [evicted]}
      - {run: --attach --restart=Never, later: ['-pending']}
      - {run: --attach --restart=Never -v=6, later: [completed]}
      - {run: -it --leave-stdin-open, later: [running]}
      - {run: -it --attach=false}
      - {run: -it --rm, with: [running]}
      - {run: -it --rm --dry-run=server}
      - {run: --attach, interruptAfter: 1.2}
      - {run: --attach --pod-running-timeout=1500ms, later: [crashing], unstable: *late}
  - group: apply
    files: &manifests
      pod.yaml: *pod
      cm.yaml: *map
      app/deploy.yaml: &deploy |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: shop
          labels: {app: shop}
        spec:
          replicas: 3
          selector:
            matchLabels: {app: shop}
          template:
            metadata:
              labels: {app: shop}
            spec:
              containers:
              - name: app
                image: nginx:1.30
                ports:
                - containerPort: 8080
                env:
                - {name: B, value: "2"}
                resources:
                  requests: {cpu: 0.1, memory: 64Mi}
      app/svc.yml: |
        # The service
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: shop}
        spec: {selector: {app: shop}, ports: [{port: 80, targetPort: 8080}]}
        ---
      app/README.md: hi
      ns.yaml: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: team-a}\n"
      old.yaml: "apiVersion: extensions/v1beta1\nkind: Deployment\nmetadata: {name: a}\n"
      lower.yaml: "apiVersion: v1\nkind: pod\nmetadata: {name: a}\n"
      tabs.yaml: "apiVersion: v1\nkind: Pod\nmetadata:\n\tname: a\n"
      indent.yaml: "apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\n   labels: {}\n"
      dash.yaml: "apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\nspec:\n  containers:\n  - name: a\n  image: b\n"
      dash2.yaml: "apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\nspec:\n  containers:\n    - name: a\n    image: b\n"
      nospace.yaml: "apiVersion: v1\nkind: Pod\nmetadata:\n  name:a\n"
      quote.yaml: "apiVersion: v1\nkind: Pod\nmetadata:\n  name: \"a\nspec: {}\n"
      helm.yaml: "apiVersion: v1\nkind: Pod\nmetadata:\n  name: {{ .Values.name }}\n"
      number.yaml: "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {containers: [{name: a, image: a, env: [{name: A, value: 1}]}]}\n"
      label.yaml: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, labels: {version: 1.0, on: yes}}\n"
      secret.yaml: "apiVersion: v1\nkind: Secret\nmetadata: {name: login}\nstringData: {user: joe}\n"
      empty.yaml: ''
    cases:
      - apply -f app
      - {run: apply -f app/, with: [rolledOut]}
      - {run: apply -f app/deploy.yaml --dry-run=server -o yaml, with: [rolledOut]}
      - {run: apply -f app/deploy.yaml --dry-run=client -o yaml, with: [rolledOut]}
      - {run: apply -f app/deploy.yaml --server-side, with: [rolledOut]}
      - {run: diff -f app, with: [rolledOut]}
      - {run: diff -f secret.yaml, with: [settings]}
      - {run: diff -f pod.yaml, with: [applied]}
      - {run: replace -f app/deploy.yaml, with: [rolledOut]}
      - {run: delete -f app, with: [rolledOut]}
      - {run: get -f app, with: [rolledOut]}
      - {run: describe -f app, with: [rolledOut]}
      - {run: apply -f pod.yaml -v=6, with: [applied]}
      - {run: apply -f cm.yaml -v=7}
      - {run: apply -f cm.yaml -v=8, cache: openapi}
      - {run: create -f cm.yaml -v=6}
      - {run: apply -f pod.yaml --overwrite=false, with: [applied]}
      - {run: apply -f pod.yaml -f cm.yaml -o name}
      - {run: 'apply -f pod.yaml,cm.yaml -o yaml'}
      - apply pod.yaml
      - apply -f pod.yaml cm.yaml
      - apply -f ns.yaml -n default
      - apply -f pod.yaml -n nope
      - apply -f pod.yaml --as jane
      - apply -f pod.yaml -n warned
      - apply -f pod.yaml -l app=other
      - apply -f app --prune -l app=shop --dry-run=client
      - apply -k app
      - apply -f old.yaml
      - apply -f lower.yaml
      - apply -f tabs.yaml
      - apply -f indent.yaml
      - apply -f dash.yaml
      - apply -f dash2.yaml
      - apply -f nospace.yaml
      - apply -f quote.yaml
      - apply -f helm.yaml
      - apply -f number.yaml
      - apply -f label.yaml
      - apply -f empty.yaml
      - apply -f app/README.md
      - apply -f '*.nope'
      - apply -f 'app/*.yaml'
      - apply -f pod.yaml -s http://127.0.0.1:9
      - {run: apply -f pod.yaml, direct: true}
      - create -f tabs.yaml
      - create -f dash2.yaml
      - create -f number.yaml
      - create -f label.yaml
      - create -f old.yaml
      - create -f app --save-config
      - create pod nginx --image nginx
      - create pod.yaml
      - delete -f indent.yaml
      - {run: apply view-last-applied pod/nginx, with: [applied]}
      - {run: apply set-last-applied -f pod.yaml, with: [applied]}
  - group: delete
    with: [pending, service, settings, rolledOut, workloads, misc]
    cases: [delete deploy shop, 'delete deploy,rs -l app=shop', delete all -l app=nope, delete sts db --cascade=orphan --wait=false, delete job once --cascade=false --wait=false, delete svc/nginx cm/settings, delete nginx, delete pods --all -A --dry-run=client, delete ns empty --dry-run=server, delete sc fast -n default, delete pod nginx -v=6, delete pod nginx -v=8, delete pods --field-selector status.phase=Pending, delete pod nginx -f, delete pod nginx --now --grace-period=3, delete pod nginx --all, delete pod 'ngi*', delete pod nginx -o yaml, {run: delete pod nginx -i, stdin: "y\n"}, {run: delete pod nginx -i, stdin: "n\n"}, delete --raw /api/v1/namespaces/default/configmaps/settings, delete all --all --dry-run=client]
  - group: label
    with: [running, others, rolledOut]
    cases: [label node node-1 disk=ssd --dry-run=server, label deploy shop tier=web app-, label pods -l app=web a=b, label pod nginx web a=b, label nginx a=b, label pod nginx a:b, "label pod nginx a=b,c=d", label pod nginx a=b -o yaml, label pod nginx a=b -v=8, label ns empty pod-security.kubernetes.io/enforce=nope, label pod nginx a=, label pod nginx a=b --resource-version=1, label pods -A --all a=b, annotate deploy/shop kubernetes.io/change-cause='image 1.30', "annotate pod nginx 'a={\"b\": 1}' --overwrite", annotate pod nginx, annotate pods --all a-, annotate pod nginx a=b --as jane]
  - group: logs
    with: [two, rolledOut, workloads, service]
    log: "line 1\nline 2\n"
    cases: [logs deploy/shop, logs deployment/shop --all-pods, logs sts/db, logs -l app=shop, logs -l app=shop -f --prefix, logs nginx helper, logs nginx -c setup --previous, logs pod nginx, logs nginx --since=5, logs nginx --since-time=2026-01-01, logs nginx --since-time=2026-01-01T10:00:00Z, logs nginx --tail 0, logs nginx -n 10, logs nginx -t, logs svc/nginx, logs node/node-1, logs cj/nightly, logs job/once --pod-running-timeout=1s, logs nginx -v=6, logs nginx -v=8, logs -l app=nope, logs nginx --limit-bytes=5, log nginx, logs nginx -A, exec -it nginx -- sh, exec deploy/shop -- env, exec nginx -c nope -- ls, exec nginx -c helper -i -- cat, attach nginx, attach nginx -it -c helper, cp nginx:/etc/hosts hosts, cp nope nginx:/tmp, cp a b, port-forward nginx, port-forward svc/nginx 8080:81, port-forward nope 80, port-forward nginx http]
  - group: wait
    with: [running, rolledOut, workloads, service]
    unstable: *late
    cases: [wait --for=condition=available deploy/shop, wait --for condition=ready pod --all, wait --for=condition=complete job/once --timeout=1s, "wait --for=jsonpath='{.status.readyReplicas}'=1 deploy shop", "wait --for='jsonpath={.status.conditions[?(@.type==\"Ready\")].status}=True' pod/nginx", "wait --for=jsonpath={.status.loadBalancer.ingress} svc/nginx --timeout=1s", wait --for=condition=Ready nodes --all --timeout=1s, wait --for=Ready pod/nginx, wait --for=condition=Ready nginx, wait --for=condition=Ready pod, wait --for=condition=Ready pod/nginx --timeout=60, wait --for=condition=Ready pod/nginx -o name, wait --for=condition=Ready pod/nginx -v=6, wait --for=create --for=condition=Ready pod/nginx, wait --for=create secret/nope --timeout=1200ms, {run: wait --for=delete pod -l run=nginx, later: ['-running']}, wait --for=condition=Ready pods -A --all]
  - group: events
    with: [running, events]
    cases: [events -A --for node/node-1, events --for pod/nginx --types=Normal, events --for nginx, events --for pod/nginx -o yaml, events pod/nginx, events --types=Error, events -n empty, get events --sort-by=.lastTimestamp, get events -o wide, get ev -A --field-selector involvedObject.name=nginx, get events --sort-by=lastTimestamp -o name, events --for deploy/nope -v=6]
  - group: auth
    prefix: auth
    cases: ["can-i '*' '*'", can-i create deployments.apps, can-i list secrets --as system:serviceaccount:default:default, can-i get pods/log, can-i create pods/exec --as jane, can-i delete nodes, can-i list ns --as jane -A, can-i --list, can-i --list --no-headers --as ci -n team-a, can-i run pods, can-i get pods nginx, can-i, whoami, whoami -o yaml, whoami -o json --as jane, can-i get pods -v=8, can-i use podsecuritypolicies, can-i get po --as-group dev --as x, '', can-I get pods]
  - group: config
    kubeconfig: *b
    prefix: config
    cases: ['', get-contexts b, get-contexts --no-headers, get-clusters, get-users, use b, use-context, set-context dev --cluster=both --user=bob --namespace=dev, set-context --namespace=x, set-context b --current, set-credentials jane --client-certificate=../.kube/pki/jane.crt --client-key=../.kube/pki/jane.key, set-credentials ci --token=abc, set-credentials e --exec-command=aws --exec-api-version=client.authentication.k8s.io/v1 --exec-arg=eks --exec-arg=get-token --exec-env=A=b, set-cluster tls --certificate-authority=../.kube/pki/ca.crt, set-cluster tls --proxy-url=http://127.0.0.1:9, rename-context b prod, delete-context b, delete-cluster nope, delete-user bob, unset current-context, unset users.bob, set current-context x, set clusters.tls.server https://a, set contexts.b.nope x, view -o json, "view --minify -o 'jsonpath={..namespace}'", view --minify --context nope, view --flatten, get-context, set-namespace x, list, view -v=6, use-context b -v=6]
  - group: misc
    with: [running, service, settings, rolledOut, workloads, misc]
    files: *manifests
    cases:
      - create deployment web --image=nginx --replicas=3 --port=80
      - create deploy web --image=nginx:1.29 --image=busybox --dry-run=client -o yaml
      - create deployment web --image=busybox -- sleep 3600
      - create deployment web
      - create deployment shop --image nginx
      - create deployment Web --image nginx
      - create deployment web --image nginx -v=8
      - create ns dev --dry-run=server -o yaml
      - create namespace
      - create cm a --from-literal=a=1 --from-literal=b=2 --from-file=pod.yaml -o yaml
      - create cm a --from-file=app
      - create cm a --from-file=nope
      - create cm a --from-literal=a
      - create cm a --from-env-file=pod.yaml
      - create secret generic a --from-literal=password='S!B\*d$zDsb=' --dry-run=client -o yaml
      - create secret a --from-literal=a=b
      - create secret docker-registry r --docker-server=r.example --docker-username=u --docker-password=p --docker-email=e@example.com -o yaml
      - create secret tls t --cert=nope --key=nope
      - create secret tls t --cert=pod.yaml --key=cm.yaml
      - create sa ci
      - create token nope
      - create token default --duration=1m
      - create job j --image=busybox -- date
      - create job j --from=cronjob/nightly -o yaml
      - create cronjob c --image=busybox --schedule='*/1 * * * *' -- date
      - create cronjob c --image=busybox --schedule='* *'
      - create cronjob c --image=busybox
      - create role r --verb=get,list --resource=pods,deployments.apps,pods/log
      - create role r --verb=read --resource=pods
      - create role r --verb=get --resource=podz
      - create clusterrole r --verb='*' --resource=nodes --dry-run=client -o yaml
      - create rolebinding b --role=r --serviceaccount=default:ci --user=jane --group=dev
      - create rolebinding b --role=r --serviceaccount=ci
      - create rolebinding b --user=jane
      - create clusterrolebinding b --clusterrole=view --user=jane
      - create service clusterip s --tcp=80:8080
      - create service nodeport s --tcp=80:8080 --node-port=30080 --dry-run=client -o yaml
      - create service loadbalancer s --tcp=80 --dry-run=client -o json
      - create service externalname s --external-name=a.example
      - create service clusterip s
      - create ingress i --class=nginx --rule='a.example/api*=api:80,tls=cert' --annotation a=b -o yaml
      - create ingress i --rule=a
      - create quota q --hard=cpu=1,memory=1G,pods=2 --dry-run=server -o yaml
      - create pdb p --selector=app=shop --min-available=50%
      - create priorityclass high --value=1000 --description=high
      - create pvc data
      - create
      - expose deploy shop
      - expose deployment shop --port=80 --target-port=8080 --type=NodePort --name=front --dry-run=client -o yaml
      - expose deploy shop --type=nodeport
      - expose pod nginx
      - expose pod nginx --port 80
      - expose svc nginx --name=second --port=443
      - expose sts db
      - expose shop --port 80
      - expose deploy shop --cluster-ip=None --protocol=UDP
      - scale deploy shop --replicas=3
      - scale deploy/shop sts/db --replicas=0
      - scale deploy shop
      - scale deploy shop --replicas=-1
      - scale deploy shop --current-replicas=2 --replicas=3
      - scale deploy shop --current-replicas=1 --replicas=3
      - scale ds agent --replicas=2
      - scale deploy --all --replicas=2 --dry-run=server
      - scale deploy nope --replicas=2
      - scale deploy shop --replicas=2 -o yaml
      - scale -f app/deploy.yaml --replicas 2
      - autoscale deploy shop --min=2 --max=5 --cpu=80% --name=h
      - autoscale deploy shop --max=5 --cpu-percent=80 --name=h -o yaml
      - autoscale deploy shop --max=5 --memory=200Mi --dry-run=client -o yaml
      - autoscale deploy shop
      - autoscale deploy shop --max=3
      - autoscale pod nginx --max=3
      - rollout status deploy/shop
      - rollout status sts db
      - rollout status ds/agent --timeout=5s
      - rollout status deploy/shop --watch=false
      - rollout status deploy/shop --revision=1
      - rollout status pod/nginx
      - rollout status deploy
      - rollout status shop
      - rollout history deploy/shop
      - rollout history deploy/shop --revision=1
      - rollout history deploy/shop --revision=2 -o yaml
      - rollout history deploy/shop --revision=7
      - rollout history sts/db
      - rollout undo deploy/shop
      - rollout undo deploy/shop --to-revision=2
      - rollout undo deploy/shop --to-revision=9
      - rollout undo deploy/shop --dry-run=client
      - rollout undo ds/agent
      - rollout pause deploy/shop
      - rollout resume deploy/shop
      - rollout pause sts/db
      - rollout restart pod nginx
      - rollout restart deploy nope
      - rollout
      - rollout deploy shop
      - set image deploy/shop app=nginx:1.30
      - set image deploy/shop nginx=nginx:1.30
      - set image deploy shop '*=nginx:1.30' --dry-run=client -o yaml
      - set image deploy/shop nginx:1.30
      - set image deploy/shop app=nginx:1.29
      - set image cronjob/nightly nginx=busybox
      - set image deploy/shop app=nginx:1.30 --record
      - set image -f app/deploy.yaml app=b --local -o yaml
      - set env deploy/shop B=2 A-
      - set env deploy/shop --list
      - set env deploy/shop --from=configmap/settings --prefix=X_
      - set env deploy/shop --from=secret/login --dry-run=client -o yaml
      - set env pod/nginx A=1
      - set env pods --all --list
      - set resources deploy shop --limits=cpu=200m,memory=512Mi --requests=cpu=100m
      - set resources deploy shop --limits=memory=1GB
      - set resources deploy shop -c nope --limits=cpu=1
      - set sa deploy shop ci
      - set selector svc nginx app=shop
      - set subject rolebinding jane -n team-a --user=joe --dry-run=server
      - set replicas deploy shop 2
      - patch deploy shop -p '{"spec":{"replicas":2}}'
      - patch svc nginx --type=json -p '[{"op":"replace","path":"/spec/type","value":"LoadBalancer"}]'
      - "patch deploy shop -p 'spec: {paused: true}' --dry-run=client -o yaml"
      - patch deploy shop --subresource=scale --type=merge -p '{"spec":{"replicas":2}}'
      - patch deploy shop -p '{"spec":{"replicas":"2"}}'
      - patch deploy shop -p '{spec:{replicas:2}}'
      - patch deploy shop -p '{"spec":'
      - patch deploy shop --patch-file app/deploy.yaml
      - patch deploy shop
      - patch pod nginx -p '{"spec":{"restartPolicy":"Never"}}'
      - patch cj nightly -p '{"spec":{"suspend":true}}' -o name
      - {run: edit deploy shop, env: {KUBE_EDITOR: 'true'}}
      - {run: edit cm settings, env: {KUBE_EDITOR: 'sed -i s/blue/red/'}}
      - {run: edit pod nope}
      - cordon node-1 --dry-run=server
      - cordon node-2
      - cordon nope
      - cordon
      - uncordon node-1
      - uncordon node/node-2 --dry-run=client
      - drain node-2
      - drain node-1 --dry-run=client
      - drain node-1 --dry-run=client --force --ignore-daemonsets --delete-emptydir-data
      - drain node-1 --delete-local-data
      - taint nodes node-1 a=b:NoSchedule --dry-run=server
      - taint nodes node-1 a=b
      - taint nodes node-1 a:noschedule
      - taint nodes node-1 a-
      - taint node-1 a=b:NoSchedule
      - certificate approve nope
      - certificate approve
      - debug nginx --image=busybox -c d
      - debug nginx --image=busybox -c d --target=nginx --profile=netadmin
      - debug nginx --copy-to=copy --set-image='*=busybox'
      - debug nginx --copy-to=copy --container=nginx -- sh
      - debug nginx
      - debug deploy/shop --image=busybox
      - explain pod
      - explain pods.spec.containers.resources
      - explain deploy.spec.strategy --recursive
      - explain svc.spec.type
      - explain pod.spec.nope
      - explain nope
      - explain hpa --api-version=autoscaling/v1
      - explain pod spec
      - explain
      - api-resources
      - api-resources --namespaced=false -o name
      - api-resources --verbs=list --sort-by=kind
      - api-resources --api-group=apps -o wide
      - api-resources -o json --api-group=batch
      - cluster-info -n default
      - version --short
      - --version
      - help get
      - create deploy -h
      - rollout undo --help
      - plugin list
      - plugin
      - completion
      - completion nope
      - completion --help
      - alpha
      - ls
      - pods
      - -n default
      - desribe pod nginx
      - kubectl get pods
      - kustomize app
      - proxy --port=x
  - group: run
    cases:
      - run web --image=nginx --port=8080 --expose --dry-run=server -o name
      - run web --image nginx --port 8080 --expose -n nope
      - run web --image nginx --port 0 --expose
      - run web --image nginx --expose --port 80 --as ci -n team-a
      - run web --image nginx --expose --port 80 --save-config --dry-run=client -o json
      - run web --image nginx --expose --port 80 -o jsonpath={.kind}
      - run web --image nginx --expose --port 80 --annotations a=b --field-manager me
      - run web --image nginx --grace-period 010 --timeout 1h30
      - run web --image nginx --pod-running-timeout 5min
      - run web --image nginx --pod-running-timeout 1.5x2s
      - run web --image nginx --request-timeout 5
      - run web --image nginx --stdin=false --tty=false --rm=false
      - run web --image nginx -i --attach=false -t --dry-run=client -o yaml
      - run web --image nginx --image busybox
      - run web --image 'nginx:1.29 '
      - run web --image https://docker.io/nginx
      - run web --image localhost:5000/a_b/c__d.e:V1
      - run --image nginx web -- -- a
      - run web --image nginx --env 'A=$(B)' --env A=2 --env 1A=3
      - run web --image nginx --env 'A=<a&b>' -o json --dry-run=client
      - run web --image nginx --labels a=b, 
      - run web --image nginx -l a=b -l c=d
      - run web --image nginx --annotations a=b,c=d
      - run web --image nginx --annotations 'a b=c'
      - run web- --image nginx
      - run .. --image nginx
      - run 'a%b' --image nginx
      - run 123 --image nginx --dry-run=client -o yaml
      - run yes --image null --dry-run=client -o yaml -- 1.0 0x1 '' '~' 2026-01-01 1:20
      - run web --image nginx -n 'a b'
      - run web --image nginx -n 'a*'
      - run web --image nginx -n 'a@b:c'
      - run web --image nginx -n Team-A
      - run web --image nginx -n kube-system
      - run web --image nginx -n restricted --dry-run=server --privileged
      - run web --image nginx -o template --template '{{.metadata.name}}'
      - run web --image nginx -o custom-columns=A:.a
      - run web --image nginx -o go-template-file=nope
      - run web --image nginx --as system:serviceaccount:default:default
      - run web --image nginx --as-uid 1
      - run web --image nginx --as a --as-user-extra x
      - {run: run web --image nginx, inject: {on: POST, status: 502, body: '<html>Bad Gateway</html>', headers: {Content-Type: text/html}}}
      - {run: run web --image nginx, inject: {on: POST, status: 503, times: 2, body: 'wait', headers: {Retry-After: '1'}}}
      - {run: run web --image nginx, inject: {on: POST, status: 429, body: 'Too many requests, please try again later.'}}
      - {run: run web --image nginx, inject: {on: POST, status: 413, body: '{"kind":"Status","apiVersion":"v1","status":"Failure","message":"Request entity too large: limit is 3145728","reason":"RequestEntityTooLarge","code":413}'}}
      - {run: run web --image nginx, inject: {on: POST, status: 400, body: '{"kind":"Status","apiVersion":"v1","status":"Failure","message":"admission webhook \"a.b\" denied the request: no","code":400}'}}
      - {run: run web --image nginx, inject: {on: POST, status: 500, body: '{"kind":"Status","apiVersion":"v1","status":"Failure","message":"etcdserver: request timed out"}'}}
      - {run: run web --image nginx, inject: {on: POST, status: 401, body: 'Unauthorized'}}
      - {run: run web --image nginx, inject: {on: POST, status: 201, body: ''}}
      - {run: run web --image nginx, cache: cold, inject: {on: 'GET /api\?', status: 500, body: 'oops'}}
      - {run: run web --image nginx, cache: cold, inject: {on: 'GET /apis\?', status: 404, body: '404 page not found'}}
      - {run: run web --image nginx, cache: cold, inject: {on: 'GET /api\?', status: 429, times: 1, body: 'x', headers: {Retry-After: '1'}}}
      - {run: run web --image nginx, cache: cold, inject: {on: 'GET /api\?', times: 1}}
      - {run: run web --image nginx --expose --port 80, inject: {on: 'POST .*services', status: 500, body: 'x'}}
  - group: run-attach
    prefix: run nginx --image nginx
    log: "hello\n"
    cases:
      - {run: --rm -it --restart=Never --command -- sh -c 'exit 3', later: [creating, running, failed]}
      - {run: --rm -i --restart=Never -q, later: [running, completed], stdin: "a\n"}
      - {run: --rm --attach --restart=OnFailure, later: [completed]}
      - {run: --rm --attach, later: [completed]}
      - {run: --rm --attach --restart=Never --wait --grace-period=0 --force, later: [completed]}
      - {run: --rm --attach --restart=Never -o name, later: [completed]}
      - {run: --rm --attach --restart=Never --cascade=foreground, later: [failed]}
      - {run: --rm -it, later: [running], log: null}
      - {run: --attach --restart=Never, later: [completed], log: null}
      - {run: --attach --restart=Never --rm, later: [completed], cache: cold}
      - {run: --attach --restart=Never --rm, later: ['-pending']}
      - {run: --attach --restart=Never --rm, later: [completed], kubeconfig: *admin}
      - {run: -i --restart=Never --leave-stdin-open --rm, later: [failed]}
      - {run: --attach --rm, interruptAfter: 1.2}
  - group: run-kuberc
    cases:
      - {run: run web --image nginx, files: {~/.kube/kuberc: "apiVersion: kubectl.config.k8s.io/v1beta1\nkind: Preference\ndefaults:\n- command: run\n  options:\n  - {name: dry-run, default: client}\n  - {name: output, default: yaml}\n  - {name: env, default: A=1}\n"}}
      - {run: run web --image nginx --restart Always, files: {~/.kube/kuberc: "apiVersion: kubectl.config.k8s.io/v1beta1\nkind: Preference\ndefaults:\n- command: run\n  options:\n  - {name: restart, default: Never}\n  - {name: grace-period, default: x}\n"}}
      - {run: sh box, direct: true, kubeconfig: *admin, files: {~/.kube/kuberc: "apiVersion: kubectl.config.k8s.io/v1beta1\nkind: Preference\naliases:\n- name: sh\n  command: run\n  options: [{name: image, default: busybox}]\n  appendArgs: [--, sleep, '1']\n"}}
      - {run: gp -o wide, kubeconfig: *admin, with: [running], files: {~/.kube/kuberc: "apiVersion: kubectl.config.k8s.io/v1beta1\nkind: Preference\naliases:\n- {name: gp, command: get, prependArgs: [pods]}\n"}}
      - {run: delete pod nginx, with: [pending], stdin: "y\n", files: {~/.kube/kuberc: "apiVersion: kubectl.config.k8s.io/v1beta1\nkind: Preference\ndefaults:\n- command: delete\n  options: [{name: interactive, default: 'true'}]\n"}}
      - {run: run web --image nginx, files: {~/.kube/kuberc: "apiVersion: kubectl.config.k8s.io/v1beta1\nkind: Preference\ndefaults:\n- command: run\n  options: [{name: quiet, default: true}]\n"}}
      - {run: kuberc view, direct: true}
      - {run: kuberc set --section defaults --command get --option output=wide, direct: true}
  - group: get
    with: [running, others, service, settings, rolledOut]
    cases: ['get pods,svc --sort-by=.metadata.name', get pod nginx web --sort-by=.metadata.name, get pods --server-print=false --sort-by=.nope, 'get pods,svc --sort-by=.metadata.name -o name', 'get po,svc nginx', 'get po,nope', 'get po,po', 'get all,cm', get all nginx, 'get pods,', get pod nope -w --ignore-not-found, get pod nope -o yaml --ignore-not-found, get pod nginx nope -o json, get pods -o wide -L app --show-labels --show-kind -A --no-headers, get pods --chunk-size 0, get pods -l app=, "get pods -l 'app in web'", get pods -l app:web, get pods --field-selector phase=Running, get pods --field-selector status.phase, get po -o=JSON -l app=web, get pods.v1., get deploy.v1.apps shop, get deployment.extensions, get pod NGINX, get pod ../a, "get pod 'a b'", "get pod 'a?b'", get node node-1 -n nope, get ns default -o yaml, get bindings, get tokenreviews, get pod nginx --subresource=log, get pod nginx --subresource=status, "get pods -o go-template='{{range .items}}{{if eq .status.phase \"Running\"}}{{.metadata.name}} {{len .spec.containers}}{{\"\\n\"}}{{end}}{{end}}'", "get pods -o jsonpath='{.items[0].metadata}'", "get pods -o jsonpath='{.items[9].metadata.name}'", "get pods -o jsonpath='{.items[-1:].metadata.name}'", "get pods -o jsonpath='{.items[?(@.metadata.name=~/web/)]}'", "get pods -o jsonpath='{range .items[*]}{.metadata.name}'", "get pods -o custom-columns=NAME", "get pods -o 'custom-columns=N:.metadata.name,R:.status.containerStatuses[*].ready,X:.nope' --sort-by=.metadata.name", get pods -n '', 'get svc -o wide --sort-by=.spec.ports[0].port']
  - group: describe
    prefix: describe pod nginx
    cases: [{run: '', with: [two, events]}, {run: '', with: [held, '~held']}, {run: -n default --show-events=true, with: [crashing, events]}, {run: nope, with: [running]}, {run: -l a=b, with: [running]}, {run: -A, with: [running]}, {run: --as jane -n team-a}]
  - group: kubeconfig
    cases:
      - {run: get pods, kubeconfig: "apiVersion: v1\nkind: Config\nclusters: [{name: a, cluster: {server: 'http://127.0.0.1:8001'}}, {name: a, cluster: {server: 'http://127.0.0.1:9'}}]\n"}
      - {run: get pods --kubeconfig ../.kube/config --context b -v=6, kubeconfig: *b}
      - {run: get pods -v=6, direct: true}
      - {run: get pods -v=6, direct: true, env: {KUBECONFIG: nope}}
      - {run: get pods -v=6, direct: true, env: {KUBECONFIG: 'a:b'}, files: {a: *a, b: *b}}
      - {run: get pods --cluster tls, kubeconfig: *b}
      - {run: get pods --cluster tls --token abcdef.0123456789abcdef, kubeconfig: *b}
      - {run: get pods --client-certificate ../.kube/pki/jane.crt --client-key ../.kube/pki/jane.key, kubeconfig: *admin}
      - {run: get pods --certificate-authority ../.kube/pki/other-ca.crt, kubeconfig: *admin}
      - {run: get pods -s https://localhost:8443, kubeconfig: *admin}
      - {run: version, kubeconfig: *admin}
      - {run: auth whoami, kubeconfig: *admin}
      - {run: get pods, kubeconfig: "apiVersion: v1\nkind: Config\nclusters:\n  name: a\n"}
      - {run: get pods, kubeconfig: "apiVersion: v1\nkind: Config\nclusters: [{name: a, cluster: {server: 'https://127.0.0.1:8443', certificate-authority-data: DATA+OMITTED}}]\ncontexts: [{name: a, context: {cluster: a}}]\ncurrent-context: a\n"}
      - {run: config set-context x --cluster alpha -v=6, direct: true, env: {KUBECONFIG: 'a:b'}, files: {a: *a, b: *b}}
      - {run: config set-cluster tls --server https://b, kubeconfig: *b}
      - {run: config set-credentials bob --token t, kubeconfig: *b}
  - group: apply
    files: {pod.yaml: *pod, cm.yaml: *map}
    cases: [{run: apply -f cm.yaml -v=6, cache: openapi}, {run: create -f pod.yaml -v=7, cache: openapi}, {run: apply -f cm.yaml --server-side -v=6}, {run: replace -f cm.yaml -o yaml, with: [settings]}, {run: create -f cm.yaml --dry-run=client -o json}, {run: apply -f cm.yaml --server-side --dry-run=server -o yaml, with: [settings]}, {run: diff -f cm.yaml --server-side, with: [settings]}, {run: diff -f cm.yaml}, {run: label -f cm.yaml a=b, with: [settings]}, {run: "patch -f cm.yaml -p '{\"data\":{\"a\":\"b\"}}'", with: [settings]}, {run: wait -f pod.yaml --for condition=Ready, with: [running]}, {run: expose -f pod.yaml --port 80, with: [running]}, {run: delete -f cm.yaml -f pod.yaml --ignore-not-found}, {run: delete -f cm.yaml}, {run: get -f cm.yaml -o name, with: [settings]}, {run: exec -f pod.yaml -- ls, with: [running]}]
  - group: misc
    with: [running, service, settings, rolledOut, workloads, misc]
    files:
      env: "A=1\n# note\nB=two words\n"
      bad.env: "1 A\n"
      d.yaml: "apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: shop}\nspec: {selector: {matchLabels: {app: shop}}, template: {metadata: {labels: {app: shop}}, spec: {containers: [{name: app, image: a}]}}}\n"
      rbac.yaml: "apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: r}\nrules: [{apiGroups: [''], resources: [pods], verbs: [get]}]\n"
      k/kustomization.yaml: "resources: [cm.yaml]\nnamePrefix: dev-\nconfigMapGenerator: [{name: g, literals: [a=b]}]\n"
      k/cm.yaml: *map
    cases:
      - create deploy web --image nginx -o yaml
      - create deploy web --image nginx --port 80 -o json --dry-run=server
      - create deploy web --image nginx --save-config -n team-a
      - create deploy web --image nginx --labels a=b
      - create deploy web --image nginx -n warned
      - create deploy web --image nginx --as jane
      - create ns default
      - create ns Dev
      - create cm settings
      - create cm a --from-env-file env -o json
      - create cm a --from-env-file bad.env
      - create cm a --from-file x=env --append-hash
      - create cm a --from-literal a=1 --from-literal a=2
      - create cm a --from-literal 'a b=1'
      - create secret generic login
      - create secret generic a --from-file env --type x -o yaml
      - create secret generic a --from-file nope
      - create secret docker-registry a
      - create secret tls a
      - create secret
      - create service
      - create sa default
      - create sa a -o yaml
      - create token default --audience a --duration 1h
      - create token default --bound-object-kind Pod
      - create token
      - create job j
      - create job j --image a -o yaml
      - create job j --from deploy/shop
      - create job j --from nightly
      - create job j --from cj/nope
      - create cj c --image a --schedule @daily --restart Never -o yaml
      - create cj c --image a --schedule @daily --restart Always
      - create role r --verb get --resource pods --resource-name a -o yaml
      - create role r --verb get,list --resource deploy,rs,svc --dry-run=client -o yaml
      - create role r --verb use --resource pods
      - create role r --verb get --resource '*' --dry-run=client -o yaml
      - create role read -n team-a --verb get --resource pods
      - create clusterrole c --verb get --non-resource-url /logs/* -o yaml
      - create clusterrole c --verb list --non-resource-url /logs
      - create clusterrole c --aggregation-rule a=b -o yaml
      - create clusterrole view --verb get --resource pods
      - create rolebinding b --clusterrole view --user a --user b -o yaml
      - create clusterrolebinding b --role r --user a
      - create svc clusterip nginx --tcp 80
      - create svc clusterip s --clusterip None -o yaml
      - create svc nodeport s --tcp 80 --node-port 80
      - create svc clusterip s --tcp http
      - create svc clusterip s --tcp 80:http,443 --dry-run=client -o yaml
      - create svc externalname s
      - create ing i --rule a.example/=svc:http --default-backend d:80 --dry-run=client -o yaml
      - create ing i
      - create ing shop --rule /=a:80
      - create quota q --hard pods=1 --scopes BestEffort --dry-run=client -o yaml
      - create quota q --hard pods
      - create pdb p --selector app=shop --max-unavailable 1 -o yaml
      - create pdb p --selector app=shop
      - create pdb p --min-available 1
      - create pc p --value 10 --preemption-policy Never -o yaml
      - create pc system-a --value 1
      - expose deploy shop --port 80 --name a -o yaml
      - expose deploy shop --type LoadBalancer -l a=b --session-affinity ClientIP --external-ip 192.0.2.1 --dry-run=client -o json
      - expose deploy shop --port http
      - expose deploy shop --target-port http --selector a=b --dry-run=client -o yaml
      - expose rs shop-new
      - expose job once --port 80
      - expose deploy nope
      - expose deploy
      - expose
      - expose deploy shop --overrides '{"spec":{"type":"NodePort"}}' --dry-run=client -o yaml
      - scale rs shop-new --replicas 2
      - scale job once --replicas 2
      - scale deploy -l app=shop --replicas 0
      - scale deploy shop --current-replicas 1 --replicas 0
      - scale deploy shop nope --replicas 2
      - scale deploy shop --replicas two
      - scale deploy shop --replicas 2 --dry-run=client -o json
      - scale deploy shop --replicas 2 --resource-version 1
      - scale shop --replicas 2
      - scale --replicas 2
      - scale deploy --replicas 2
      - scale deploy shop --replicas 2 --as jane
      - autoscale deploy shop --max 3 --cpu 50%
      - autoscale deploy shop --max 3 --cpu 500m
      - autoscale sts db --max 3 --cpu 0.5 --memory 70% -o yaml
      - autoscale sts db --max 3 --cpu lots
      - autoscale -f d.yaml --max 3 --name h
      - autoscale ds agent --max 3
      - rollout status deploy shop -n nope
      - rollout status -f d.yaml
      - rollout status deploy -l app=nope
      - rollout status job/once
      - rollout status
      - rollout history deploy
      - rollout history ds/agent --revision 1
      - rollout history pod/nginx
      - rollout history deploy/shop -o json
      - rollout undo deploy shop --dry-run=server
      - rollout undo deploy shop -o yaml
      - rollout undo pod nginx
      - rollout undo sts db
      - rollout undo
      - rollout pause deploy -o name
      - rollout restart
      - rollout restart deploy -n empty
      - rollout restart job/once
      - set image sts/db app=b
      - set image ds,deploy app=b --all
      - set image job/once nginx=b
      - set image svc/nginx a=b
      - set image deploy/shop app=b -o yaml
      - set image deploy/nope a=b
      - set image deploy shop app= 
      - set image
      - set
      - set env deploy/shop A=2 --overwrite=false
      - set env deploy/shop -e B=1 -c app -o yaml
      - set env deploy/shop
      - set env deploy/shop --from secret/login --keys user
      - set env deploy/shop --from cm/nope
      - set env deploy/shop --list --resolve
      - set env deploy/shop 'a b=1'
      - set env svc/nginx A=1
      - set env -f d.yaml A=1 --local -o yaml
      - {run: set env deploy/shop -e -, stdin: "X=1\n"}
      - set resources deploy shop --requests cpu=0.5,memory=1024Mi -o yaml
      - set resources deploy shop --requests cpu=2 --limits cpu=1
      - set resources deploy shop
      - set resources pod nginx --limits cpu=1
      - set serviceaccount deploy/shop
      - set serviceaccount pod nginx a
      - set selector deploy shop a=b
      - set selector svc nginx 'a in (b)'
      - set subject rolebinding jane -n team-a --serviceaccount a:b --group g --dry-run=client -o yaml
      - set subject rolebinding jane -n team-a
      - patch node node-1 -p '{"spec":{"unschedulable":true}}' --dry-run=server
      - patch deploy shop --type json -p '[{"op":"remove","path":"/spec/nope"}]'
      - patch deploy shop --type json -p '{"spec":{}}'
      - patch deploy shop -p '[{"op":"add"}]'
      - patch deploy shop --type yaml -p '{}'
      - patch deploy shop -p '{"spec":{"replica":2}}'
      - patch deploy shop -p '{"spec":{"template":{"spec":{"containers":[{"image":"a"}]}}}}'
      - patch pvc data -p '{"metadata":{"finalizers":null}}'
      - {run: edit deploy/shop -o json, env: {EDITOR: 'sed -i s/1.29/1.30/'}}
      - {run: edit svc/nginx cm/settings, env: {EDITOR: 'sed -i s/blue/red/'}}
      - {run: edit pods -n empty}
      - {run: edit}
      - cordon node-1 node-2 --dry-run=client
      - cordon -l a=b
      - cordon pod/nginx
      - drain node-1 --dry-run=server --force
      - drain node-1 --dry-run=client --pod-selector app=shop
      - drain nope
      - drain
      - taint node node-1 a:NoExecute --dry-run=client -o yaml
      - taint nodes --all a=b:PreferNoSchedule --dry-run=server --overwrite
      - taint node/node-1 a=b:NoSchedule --dry-run=client
      - taint pod nginx a=b:NoSchedule
      - taint node nope a=b:NoSchedule
      - taint node node-1 a:NoSchedule-
      - debug nginx --copy-to c --image busybox -c d --share-processes --profile sysadmin
      - debug nginx --copy-to c -c nginx --image busybox --keep-labels --replace
      - debug nginx --image busybox -c d --profile legacy
      - debug nginx --image busybox -c d --profile restricted --env A=1 -- sleep 1
      - debug nginx --image busybox -c nginx
      - debug nope --image busybox
      - debug node/nope --image busybox
      - debug nginx --image Busybox
      - auth reconcile -f rbac.yaml
      - auth reconcile -f rbac.yaml --dry-run=client
      - kustomize k
      - apply -k k
      - kustomize nope
      - cp env nginx:/tmp
      - cp nope:/a b
      - attach deploy/shop
      - attach
      - exec svc/nginx -- ls
      - exec nginx -it sh
      - exec -- ls
      - port-forward deploy/nope 80
      - port-forward svc/kubernetes 443
      - explain deploy.spec.template.spec.containers.image
      - explain cronjob.spec
      - explain pods --api-version apps/v1
      - explain Pod.Spec
      - explain ing.spec.rules --recursive
      - api-resources --categories all
      - api-resources --no-headers --api-group nope
      - api-resources pods
      - api-versions x
      - cluster-info x
      - version -o name
      - version x
      - version --client -o json
      - certificate deny csr/nope
      - certificate
      - annotate --list pod nginx
  - group: run
    cases:
      - run redis --image=redis:7 --port=6379 --labels=app=cache -n limited -o yaml
      - run test --image=alpine --restart=OnFailure --command -- /bin/sh -c 'ls -l; echo "done"'
      - run test --image=alpine --restart=
      - run test --image alpine --image-pull-policy never
      - run test --image alpine --image-pull-policy Never --privileged --dry-run=client -o json
      - run test --image alpine --port -1
      - run test --image alpine --port ' 80'
      - run test --image alpine --port 65535 --expose --dry-run=client
      - run test --image alpine --env A=1,B=2
      - run test --image alpine --env a.b-c=1
      - run test --image alpine --env 'A B=1'
      - run test --image alpine --labels a=b=c
      - run test --image alpine --labels =b
      - run test --image alpine --labels run=
      - run test --image alpine --annotations =b
      - run test --image alpine --annotations a=
      - run test --image alpine --annotations a-
      - run test other --image alpine
      - run test --image alpine -- 
      - run - --image alpine
      - run pod/test --image alpine
      - run test --image alpine -n quota --overrides '{"spec":{"containers":[{"name":"test","image":"alpine","resources":{"requests":{"cpu":"2"}}}]}}'
      - run test --image alpine --overrides '{"spec":{"securityContext":{"runAsUser":1000,"runAsNonRoot":true},"volumes":[{"name":"v","emptyDir":{}}]}}' --dry-run=client -o json
      - run test --image alpine --overrides '{"spec":{"containers":[{"name":"test","livenessProbe":{"grpc":{"port":1}}}]}}' --override-type strategic --dry-run=client -o yaml
      - run test --image alpine --overrides '{"spec":{"containers":[{"name":"test","resources":{"requests":{"cpu":"0.0001"}}}]}}' --override-type strategic --dry-run=client -o yaml
      - run test --image alpine --overrides '{"spec":{"containers":[{"name":"test","$patch":"delete"}]}}' --override-type strategic
      - run test --image alpine --overrides '{"Spec":{"NodeName":"a"}}' --dry-run=client -o yaml
      - run test --image alpine --overrides '{"metadata":{"labels":null,"finalizers":["a/b"]}}' --dry-run=server -o yaml
      - run test --image alpine --overrides '{"kind":"Service"}'
      - "run test --image alpine --overrides 'spec: {}'"
      - run test --image alpine --overrides '' --override-type nope
      - run test --image alpine --override-type json --overrides '[{"op":"test","path":"/kind","value":"X"}]'
      - run test --image alpine --override-type json --overrides '[{"op":"copy","from":"/metadata/labels","path":"/spec/nodeSelector"}]' --dry-run=client -o yaml
      - run test --image alpine --dry-run=false
      - run test --image alpine --dry-run= 
      - run test --image alpine --dry-run=server -n nope
      - run test --image alpine --dry-run=server -o json --save-config
      - run test --image alpine --dry-run=client --as jane -n nope
      - run test --image alpine --dry-run=client -o go-template='{{.nope.x}}'
      - run test --image alpine -o jsonpath='{.status.qosClass} {.spec.tolerations[*].key}'
      - run test --image alpine -o kyaml
      - run test --image alpine -f a.yaml
      - run test --image alpine --cascade nope
      - run test --image alpine -h
      - --image alpine run test
      - -n team-a run test --image alpine
      - run test --image alpine -v 3 --warnings-as-errors -n warned
      - run test --image alpine -v=x
      - run test --image alpine --match-server-version
      - run test --image alpine --disable-compression --cache-dir /home/user/c
      - run test --image alpine --username a --password b
      - {run: run test --image alpine --username a --password b, kubeconfig: *admin}
      - {run: run test --image alpine --tls-server-name other, kubeconfig: *admin}
      - {run: run test --image alpine -s https://127.0.0.1:8444, kubeconfig: *admin, cache: cold}
      - {run: run test --image alpine -s https://127.0.0.1:8445 --tls-server-name kubernetes, kubeconfig: *admin}
      - {run: run test --image alpine -v=8 --as jane --as-group dev, kubeconfig: *admin}
      - {run: run test --image alpine -v=9 -n nope}
      - {run: run test --image alpine -v=7 --dry-run=server --expose --port 80}
      - {run: run test --image alpine -v=6 -s https://127.0.0.1:8444, kubeconfig: *admin}
      - {run: run nginx --image nginx --expose --port 80, with: [service]}
  - group: run-attach
    prefix: run nginx --image nginx
    log: "hello\n"
    cases:
      - {run: -it --rm --restart=Never -- echo hello, later: [creating, completed]}
      - {run: -i --rm --restart=Never -- false, later: [creating, failed]}
      - {run: -i -q --restart=Never, later: [completed]}
      - {run: --attach -q, later: [running]}
      - {run: -it -q --rm, later: [running]}
      - {run: --attach --restart=OnFailure --pod-running-timeout=1500ms, later: [failed], unstable: *late}
      - {run: -it --rm --expose --port 80, later: [running]}
      - {run: --attach --as jane}
      - {run: --attach --rm --as ci -n team-a --pod-running-timeout=500ms, unstable: *late}
      - {run: --stdin --tty --rm --pod-running-timeout=1s, unstable: *late}
  - group: get
    with: [two, others, service, settings, events]
    cases: [get pods -o wide --no-headers, get pod nginx -o jsonpath=, get pod nginx --show-managed-fields -o yaml, get pod nginx --show-labels -o yaml, 'get pods,nodes -o name', 'get pod/nginx node/node-1 -o wide', 'get pod/nope svc/nope', 'get nodes,pods -A', get svc -A -o wide, get cm -A, get secrets -o wide, get ns -l kubernetes.io/metadata.name=default, get nodes --sort-by=.status.capacity.cpu, get pods --sort-by=.spec.nodeName -o wide, 'get pods --sort-by={.metadata.name}', get pods -L a/b -L app, get pods --field-selector metadata.name=web -o json, get pod nginx -o custom-columns=A:.spec.nodeName --no-headers, get pods -o custom-columns-file=nope, "get pods -o template --template='{{len .items}}'", get node, get po nginx nginx, get pods -n team-a -o yaml, get pods -n nope -o name, get pod nginx -n nope, get nodes --as jane, get all --as jane -n team-a, get pods -A --as jane, get --raw /api, get --raw nope, get --raw /api/v1/namespaces/default/pods?limit=1, get pods --watch=false, get pods --request-timeout 2s, get pod -o yaml -n empty, get events --field-selector reason=Pulled -o json, get ev nginx.1, {run: get pods -w -l app=web --no-headers, endsWatch: true, later: ['-others']}, {run: get nodes -w, endsWatch: true}, {run: get pods -w -o json --output-watch-events -l app=web, endsWatch: true}, {run: get pod nginx --watch-only, endsWatch: true, later: ['~two']}, {run: get events -w, endsWatch: true}]
  - group: describe
    with: [two, others, service, settings, events]
    cases: [describe pods, describe pod -n team-a, describe po/web po/waiting, describe pod w, describe node, describe node nope, describe svc nope, describe secrets, describe cm, describe ns limited, describe namespace nope, describe pods -l env, describe podz, describe -f nope, describe pod/nope, describe node node-1 --as jane, describe pod api -n team-a --as jane, describe events]
  - group: delete
    with: [running, others, service, settings]
    cases: [delete pod waiting -o name, delete pod nginx web --force, delete pod nginx --grace-period=1 --wait=false, delete pod nginx --grace-period=-5 --wait=false, delete pod nginx --force --grace-period=5 --wait=false, 'delete cm,secret --all', delete svc nginx --cascade=nope, delete pods -l app=waiting -A, delete pods --all -n empty, delete pods --all -l a=b, delete node nope, delete ns default, delete pod waiting -n nope, delete, delete podz a, delete pod nope --dry-run=client, delete pod nope --dry-run=server, delete pod waiting --now --force, delete pod waiting --timeout=0, {run: delete pod nginx, later: ['-running']}, {run: delete pod nginx -v=6, later: ['-running']}, {run: delete pod nginx, interruptAfter: 1.2}]
  - group: label
    with: [two, others, settings]
    cases: [{run: label pod web --list, unstable: *order}, {run: label pods --all --list, unstable: *order}, label pod web app=x env=y --overwrite, label pod web app=web env-, label pod web a=b a-, label pod web a=b a=c, label pod web 'a b=c', label pod web a=b --dry-run=server, label pods a=b, label a=b, label cm settings a=b -o name, label pods -l nope a=b, label pod/web cm/settings a=b, label pod web a=b --local, annotate pod web a=b c=d, annotate pod web a=b --dry-run=client -o yaml, annotate pod web 'a b=c', annotate pod web nope-, annotate pod nope a=b, annotate pod web a]
  - group: logs
    with: [two, others]
    log: "line 1\nline 2\n"
    cases: [{run: logs nginx --all-containers, unstable: *order}, {run: logs nginx --all-containers --prefix --timestamps, unstable: *order}, logs nginx -c helper -f --tail 1, logs -l app=web --prefix, logs web --since 1.5s, logs web --tail=-2, logs waiting -f, logs web -c, logs api -n team-a --as jane, logs web --as jane, logs web a b, logs cm/nope, logs web --limit-bytes=-1, logs web -p --ignore-errors, exec web --as jane -- ls, exec nginx -- ls -l /, exec web -t -- ls, exec web -q -it -- sh, attach waiting, attach web -q]
  - group: wait
    with: [running, others]
    unstable: *late
    cases: [wait pod nginx web --for condition=Ready, wait pod --all --for condition=Ready --timeout 1s, wait pod nginx --for condition=Nope --timeout 1s, wait pod nginx --for condition= --timeout 1s, wait pod nginx --for condition=ready=TRUE, "wait pod nginx --for 'jsonpath={.status.phase}=Failed' --timeout 0", "wait pod nginx --for 'jsonpath={.spec}=a'", "wait pod nginx --for 'jsonpath=.status.phase=Running'", "wait pod nginx --for 'jsonpath={.status.containerStatuses[0].ready}=true' -o json", wait pod nginx --for delete --timeout 0, wait pod -l a=b --for delete, wait pod nope --for create --timeout 0, wait pod api -n team-a --as jane --for condition=Ready, wait pod nginx --as jane --for condition=Ready, wait --for condition=Ready, {run: wait pod nginx --for condition=Nope --timeout 2s, later: ['-running']}, wait pod nginx --for condition=Ready -v=4]
  - group: events
    with: [running, events]
    cases: [events -A, events --for pods/nope, 'events --types warning,normal', events -o json, events -o name, events --for po/nginx --no-headers, events --as jane, events --for podz/a, events -n nope -o yaml, get events -A --sort-by .count]
  - group: auth
    prefix: auth
    cases: [can-i update deploy/web --as jane, can-i watch pods -n team-a --as jane -q, can-i get pods --subresource exec --as ci -n team-a, can-i post /api --as jane, can-i get /healthz --subresource a, can-i --list -A, can-i --list get pods, can-i impersonate users --as jane, can-i create no -n default, can-i get '*' --as system:anonymous, can-i GET PODS, whoami --as system:serviceaccount:a:b, whoami --as a --as-uid 1 --as-user-extra k=v, whoami x, whoami -o name]
  - group: config
    direct: true
    env: {KUBECONFIG: 'a:b'}
    files: {a: *a, b: *b}
    prefix: config
    cases: [get-contexts, get-contexts a nope, current-context x, use-context b, set-context b --namespace x, set-context new, set-cluster both --server https://x --insecure-skip-tls-verify, set-credentials alice --username u --password p, delete-context b, delete-cluster tls, rename-context b a, unset contexts.a.namespace, set users.alice.token t, view --minify --raw, view --context b --minify -o json, view -o name, "view -o 'jsonpath={.users[*].name}'", get-users]
  - group: apply
    files:
      pod.yaml: *pod
      cm.yaml: *map
      two.yaml: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\n---\napiVersion: v1\nkind: Pod\nmetadata: {name: B}\nspec: {containers: []}\n---\napiVersion: v1\nkind: Nope\nmetadata: {name: c}\n"
      list.json: '{"apiVersion":"v1","kind":"List","items":[{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"},"data":{"a":"1"}}]}'
      typo.yaml: "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {container: [{name: a, image: a}]}\n"
      port.yaml: "apiVersion: v1\nkind: Pod\nmetadata: {name: a}\nspec: {containers: [{name: a, image: a, ports: [{containerPort: '80'}]}]}\n"
      ver.yaml: "apiversion: v1\nkind: Pod\nmetadata: {name: a}\n"
      meta.yaml: "apiVersion: v1\nkind: Pod\nname: a\n"
      dep.yaml: "apiVersion: v1\nkind: Deployment\nmetadata: {name: a}\n"
      bad.json: '{"apiVersion":"v1","kind":"Pod",}'
    cases: [apply -f two.yaml, create -f two.yaml, delete -f two.yaml, apply -f two.yaml --server-side, apply -f list.json, create -f list.json -o name, apply -f typo.yaml, create -f typo.yaml --validate=warn, apply -f typo.yaml --server-side, apply -f typo.yaml --dry-run=client, apply -f port.yaml, apply -f port.yaml --server-side, apply -f ver.yaml, apply -f meta.yaml, create -f meta.yaml, apply -f dep.yaml, apply -f bad.json, {run: apply -f pod.yaml -o yaml, with: [applied]}, {run: apply -f pod.yaml --dry-run=client, with: [applied]}, {run: apply -f pod.yaml --force, with: [applied]}, {run: replace -f pod.yaml --dry-run=server, with: [applied]}, {run: replace --force -f cm.yaml, with: [settings]}, {run: apply -f cm.yaml --field-manager me --server-side --force-conflicts -o name, with: [settings]}, create -f cm.yaml -n team-a -o json, create -f cm.yaml --as jane, replace -f two.yaml, {run: create -f -, stdin: ''}, {run: diff -f cm.yaml, with: [settings]}, diff -f typo.yaml, diff]
