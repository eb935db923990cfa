/** Written by scripts/generate-go-types.ts from k8s.io/api v0.36.4/flowcontrol/v1/types.go; do not edit. Read by go-types.ts. */
export const flowcontrolV1 = `package flowcontrol
FlowSchema +meta.TypeMeta metadata:meta.ObjectMeta spec:FlowSchemaSpec status:FlowSchemaStatus
FlowSchemaSpec priorityLevelConfiguration:PriorityLevelConfigurationReference! matchingPrecedence:int32! distinguisherMethod:*FlowDistinguisherMethod rules:[]PolicyRulesWithSubjects
FlowDistinguisherMethodType=string
FlowDistinguisherMethod type:FlowDistinguisherMethodType!
PriorityLevelConfigurationReference name!
PolicyRulesWithSubjects subjects:[]Subject! resourceRules:[]ResourcePolicyRule nonResourceRules:[]NonResourcePolicyRule
Subject kind:SubjectKind! user:*UserSubject group:*GroupSubject serviceAccount:*ServiceAccountSubject
SubjectKind=string
UserSubject name!
GroupSubject name!
ServiceAccountSubject namespace! name!
ResourcePolicyRule verbs:[]string!# apiGroups:[]string!# resources:[]string!# clusterScope:bool namespaces:[]string!#
NonResourcePolicyRule verbs:[]string!# nonResourceURLs:[]string!#
FlowSchemaStatus conditions:[]FlowSchemaCondition~type#type
FlowSchemaCondition type:FlowSchemaConditionType status:ConditionStatus lastTransitionTime:meta.Time reason message
FlowSchemaConditionType=string
PriorityLevelConfiguration +meta.TypeMeta metadata:meta.ObjectMeta spec:PriorityLevelConfigurationSpec status:PriorityLevelConfigurationStatus
PriorityLevelConfigurationSpec type:PriorityLevelEnablement! limited:*LimitedPriorityLevelConfiguration exempt:*ExemptPriorityLevelConfiguration
PriorityLevelEnablement=string
LimitedPriorityLevelConfiguration nominalConcurrencyShares:*int32! limitResponse:LimitResponse lendablePercent:*int32 borrowingLimitPercent:*int32
ExemptPriorityLevelConfiguration nominalConcurrencyShares:*int32 lendablePercent:*int32
LimitResponse type:LimitResponseType! queuing:*QueuingConfiguration
LimitResponseType=string
QueuingConfiguration queues:int32! handSize:int32! queueLengthLimit:int32!
PriorityLevelConfigurationConditionType=string
PriorityLevelConfigurationStatus conditions:[]PriorityLevelConfigurationCondition~type#type
PriorityLevelConfigurationCondition type:PriorityLevelConfigurationConditionType status:ConditionStatus lastTransitionTime:meta.Time reason message
ConditionStatus=string
`;
