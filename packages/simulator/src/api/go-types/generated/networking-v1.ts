/** Written by scripts/generate-go-types.ts from k8s.io/api v0.36.4/networking/v1/types.go; do not edit. Read by go-types.ts. */
export const networkingV1 = `package networking
NetworkPolicy +meta.TypeMeta metadata:meta.ObjectMeta spec:NetworkPolicySpec
PolicyType=string
NetworkPolicySpec podSelector:meta.LabelSelector! ingress:[]NetworkPolicyIngressRule egress:[]NetworkPolicyEgressRule policyTypes:[]PolicyType
NetworkPolicyIngressRule ports:[]NetworkPolicyPort from:[]NetworkPolicyPeer
NetworkPolicyEgressRule ports:[]NetworkPolicyPort to:[]NetworkPolicyPeer
NetworkPolicyPort protocol:*core.Protocol port:*intstr.IntOrString endPort:*int32
IPBlock cidr! except:[]string
NetworkPolicyPeer podSelector:*meta.LabelSelector namespaceSelector:*meta.LabelSelector ipBlock:*IPBlock
Ingress +meta.TypeMeta metadata:meta.ObjectMeta spec:IngressSpec status:IngressStatus
IngressSpec ingressClassName:*string defaultBackend:*IngressBackend tls:[]IngressTLS rules:[]IngressRule
IngressTLS hosts:[]string secretName
IngressStatus loadBalancer:IngressLoadBalancerStatus
IngressLoadBalancerStatus ingress:[]IngressLoadBalancerIngress
IngressLoadBalancerIngress ip hostname ports:[]IngressPortStatus
IngressPortStatus port:int32! protocol:core.Protocol! error:*string
IngressRule host +IngressRuleValue
IngressRuleValue http:*HTTPIngressRuleValue
HTTPIngressRuleValue paths:[]HTTPIngressPath!
PathType=string
HTTPIngressPath path pathType:*PathType! backend:IngressBackend!
IngressBackend service:*IngressServiceBackend resource:*core.TypedLocalObjectReference
IngressServiceBackend name! port:ServiceBackendPort
ServiceBackendPort% name number:int32
IngressClass +meta.TypeMeta metadata:meta.ObjectMeta spec:IngressClassSpec
IngressClassSpec controller parameters:*IngressClassParametersReference
IngressClassParametersReference apiGroup:*string kind! name! scope:*string! namespace:*string
IPAddress +meta.TypeMeta metadata:meta.ObjectMeta spec:IPAddressSpec
IPAddressSpec parentRef:*ParentReference
ParentReference group resource namespace name
ServiceCIDR +meta.TypeMeta metadata:meta.ObjectMeta spec:ServiceCIDRSpec status:ServiceCIDRStatus
ServiceCIDRSpec cidrs:[]string
ServiceCIDRStatus conditions:[]meta.Condition~type#type
`;
