/** Written by scripts/generate-go-types.ts from k8s.io/api v0.36.4/autoscaling/v2/types.go; do not edit. Read by go-types.ts. */
export const autoscalingV2 = `package autoscalingv2
HorizontalPodAutoscaler +meta.TypeMeta metadata:meta.ObjectMeta spec:HorizontalPodAutoscalerSpec status:HorizontalPodAutoscalerStatus
HorizontalPodAutoscalerSpec scaleTargetRef:CrossVersionObjectReference! minReplicas:*int32 maxReplicas:int32! metrics:[]MetricSpec behavior:*HorizontalPodAutoscalerBehavior
CrossVersionObjectReference kind! name! apiVersion
MetricSpec type:MetricSourceType! object:*ObjectMetricSource pods:*PodsMetricSource resource:*ResourceMetricSource containerResource:*ContainerResourceMetricSource external:*ExternalMetricSource
HorizontalPodAutoscalerBehavior scaleUp:*HPAScalingRules scaleDown:*HPAScalingRules
ScalingPolicySelect=string
HPAScalingRules stabilizationWindowSeconds:*int32 selectPolicy:*ScalingPolicySelect policies:[]HPAScalingPolicy tolerance:*resource.Quantity
HPAScalingPolicyType=string
HPAScalingPolicy type:HPAScalingPolicyType! value:int32! periodSeconds:int32!
MetricSourceType=string
ObjectMetricSource describedObject:CrossVersionObjectReference! target:MetricTarget! metric:MetricIdentifier!
PodsMetricSource metric:MetricIdentifier! target:MetricTarget!
ResourceMetricSource name:core.ResourceName! target:MetricTarget!
ContainerResourceMetricSource name:core.ResourceName! target:MetricTarget! container!
ExternalMetricSource metric:MetricIdentifier! target:MetricTarget!
MetricIdentifier name! selector:*meta.LabelSelector
MetricTarget type:MetricTargetType! value:*resource.Quantity averageValue:*resource.Quantity averageUtilization:*int32
MetricTargetType=string
HorizontalPodAutoscalerStatus observedGeneration:*int64 lastScaleTime:*meta.Time currentReplicas:int32 desiredReplicas:int32! currentMetrics:[]MetricStatus! conditions:[]HorizontalPodAutoscalerCondition~type#type
HorizontalPodAutoscalerConditionType=string
HorizontalPodAutoscalerCondition type:HorizontalPodAutoscalerConditionType! status:core.ConditionStatus! lastTransitionTime:meta.Time reason message
MetricStatus type:MetricSourceType! object:*ObjectMetricStatus pods:*PodsMetricStatus resource:*ResourceMetricStatus containerResource:*ContainerResourceMetricStatus external:*ExternalMetricStatus
ObjectMetricStatus metric:MetricIdentifier! current:MetricValueStatus! describedObject:CrossVersionObjectReference!
PodsMetricStatus metric:MetricIdentifier! current:MetricValueStatus!
ResourceMetricStatus name:core.ResourceName! current:MetricValueStatus!
ContainerResourceMetricStatus name:core.ResourceName! current:MetricValueStatus! container!
ExternalMetricStatus metric:MetricIdentifier! current:MetricValueStatus!
MetricValueStatus value:*resource.Quantity averageValue:*resource.Quantity averageUtilization:*int32
`;
