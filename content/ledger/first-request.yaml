simulator:
  - kube-proxy/bounded-frequency-runner.ts
  - kube-proxy/rules.ts
upstream:
  - { source: pkg/proxy/iptables/proxier.go }
  - { source: pkg/proxy/topology.go }
  - { source: pkg/proxy/runner/bounded_frequency_runner.go }
claims:
  port-80:
    - { cell: steps/first-request.ts, holds: web-1 answered 3 }
  wrong-port:
    - { cell: steps/first-request.ts, whatIf: Use port 8080, holds: [web-1 answered 0, web-2 answered 0, web-3 answered 0] }
    - { source: pkg/proxy/iptables/proxier.go, function: Proxier.syncProxyRules }
  program:
    - { cell: steps/first-request.ts, holds: ['web-1 answered 3', 'web-2 answered 3', 'web-3 answered 6'] }
  twelve:
    - { cell: steps/first-request.ts, holds: web-1 answered 3 }
  dns:
    - { source: plugin/kubernetes/kubernetes.go, function: Kubernetes.findServices, project: CoreDNS }
  slice:
    - { source: pkg/controller/endpointslice/endpointslice_controller.go, function: Controller.syncService }
    - { source: staging/src/k8s.io/endpointslice/utils.go, function: podToEndpoint }
  writes-rules:
    - { recording: life/first-request.json, at: [a15, a17], holds: [EndpointSlice, DNAT] }
    - { source: pkg/proxy/iptables/proxier.go, function: Proxier.syncProxyRules }
    - { source: cmd/kube-proxy/app/server_linux.go, function: Options.platformApplyDefaults }
  random:
    - { source: pkg/proxy/iptables/proxier.go, function: Proxier.writeServiceToEndpointRules }
    - { cell: life/service-rules.ts, holds: [--mode random, DNAT --to-destination] }
  uneven:
    - { cell: steps/first-request.ts, holds: ['web-3 answered 6'] }
  node-port:
    - { source: pkg/proxy/iptables/proxier.go, function: Proxier.syncProxyRules }
  load-balancer:
    - { source: staging/src/k8s.io/cloud-provider/controllers/service/controller.go, function: Controller.syncLoadBalancerIfNeeded }
  ingress:
    - { source: staging/src/k8s.io/api/networking/v1/types.go, function: IngressSpec }
    - { source: apis/v1/httproute_types.go, function: HTTPRouteSpec, project: Gateway API }
    - { source: apis/v1/gatewayclass_types.go, function: GatewayClassSpec, project: Gateway API }
  reject:
    - { recording: life/first-request.json, at: a16, holds: [has no endpoints, REJECT] }
    - { source: pkg/proxy/iptables/proxier.go, function: Proxier.syncProxyRules }
    - { cell: life/no-endpoints.ts, holds: [Connection refused] }
  chains:
    - { recording: life/first-request.json, at: a17, holds: [KUBE-SERVICES, KUBE-SVC-, KUBE-SEP-, DNAT] }
    - { cell: life/service-rules.ts, holds: [KUBE-SERVICES, KUBE-SVC-, KUBE-SEP-, DNAT] }
    - { source: pkg/proxy/iptables/proxier.go, function: Proxier.syncProxyRules }
  per-connection:
    - { source: pkg/proxy/iptables/proxier.go, function: Proxier.writeServiceToEndpointRules }
  search:
    - { cell: life/service-names.ts, holds: [web.default.svc.cluster.local, no such name] }
    - { source: pkg/kubelet/network/dns/dns.go, function: Configurer.generateSearchesForDNSClusterFirst }
  headless:
    - { source: plugin/kubernetes/kubernetes.go, function: Kubernetes.findServices, project: CoreDNS }
    - { source: pkg/proxy/util/utils.go, function: ShouldSkipService }
  modes:
    - { source: cmd/kube-proxy/app/server_linux.go, function: ProxyServer.createProxier }
    - { source: pkg/proxy/ipvs/proxier.go, function: Proxier.syncService }
waived:
  said again:
    - Other Pods want to use nginx
    - The rules for web say
    - The client's first packet meets
  direction:
    - So you create a Service
    - In this step, it leads
    - If a Service's name resolves
    - The picture only outlines
