/** Written by scripts/generate-go-types.ts from k8s.io/kube-aggregator v0.36.4/pkg/apis/apiregistration/v1/types.go; do not edit. Read by go-types.ts. */
export const apiregistrationV1 = `package apiregistration
ServiceReference namespace name port:*int32
APIServiceSpec service:*ServiceReference group version insecureSkipTLSVerify:bool caBundle:[]byte groupPriorityMinimum:int32! versionPriority:int32!
ConditionStatus=string
APIServiceConditionType=string
APIServiceCondition type:APIServiceConditionType! status:ConditionStatus! lastTransitionTime:meta.Time reason message
APIServiceStatus conditions:[]APIServiceCondition~type#type
APIService +meta.TypeMeta metadata:meta.ObjectMeta spec:APIServiceSpec status:APIServiceStatus
`;
