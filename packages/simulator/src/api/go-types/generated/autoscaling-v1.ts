/** Written by scripts/generate-go-types.ts from k8s.io/api v0.36.4/autoscaling/v1/types.go; do not edit. Read by go-types.ts. */
export const autoscalingV1 = `package autoscaling
CrossVersionObjectReference% kind! name! apiVersion
HorizontalPodAutoscalerSpec scaleTargetRef:CrossVersionObjectReference! minReplicas:*int32 maxReplicas:int32! targetCPUUtilizationPercentage:*int32
HorizontalPodAutoscalerStatus observedGeneration:*int64 lastScaleTime:*meta.Time currentReplicas:int32! desiredReplicas:int32! currentCPUUtilizationPercentage:*int32
HorizontalPodAutoscaler +meta.TypeMeta metadata:meta.ObjectMeta spec:HorizontalPodAutoscalerSpec status:HorizontalPodAutoscalerStatus
Scale +meta.TypeMeta metadata:meta.ObjectMeta spec:ScaleSpec status:ScaleStatus
ScaleSpec replicas:int32
ScaleStatus replicas:int32! selector
MetricSourceType=string
MetricSpec type:MetricSourceType! object:*ObjectMetricSource pods:*PodsMetricSource resource:*ResourceMetricSource containerResource:*ContainerResourceMetricSource external:*ExternalMetricSource
ObjectMetricSource target:CrossVersionObjectReference! metricName! targetValue:resource.Quantity! selector:*meta.LabelSelector averageValue:*resource.Quantity
PodsMetricSource metricName! targetAverageValue:resource.Quantity! selector:*meta.LabelSelector
ResourceMetricSource name:core.ResourceName! targetAverageUtilization:*int32 targetAverageValue:*resource.Quantity
ContainerResourceMetricSource name:core.ResourceName! targetAverageUtilization:*int32 targetAverageValue:*resource.Quantity container!
ExternalMetricSource metricName! metricSelector:*meta.LabelSelector targetValue:*resource.Quantity targetAverageValue:*resource.Quantity
MetricStatus type:MetricSourceType! object:*ObjectMetricStatus pods:*PodsMetricStatus resource:*ResourceMetricStatus containerResource:*ContainerResourceMetricStatus external:*ExternalMetricStatus
HorizontalPodAutoscalerConditionType=string
HorizontalPodAutoscalerCondition type:HorizontalPodAutoscalerConditionType! status:core.ConditionStatus! lastTransitionTime:meta.Time reason message
ObjectMetricStatus target:CrossVersionObjectReference! metricName! currentValue:resource.Quantity! selector:*meta.LabelSelector averageValue:*resource.Quantity
PodsMetricStatus metricName! currentAverageValue:resource.Quantity! selector:*meta.LabelSelector
ResourceMetricStatus name:core.ResourceName! currentAverageUtilization:*int32 currentAverageValue:resource.Quantity!
ContainerResourceMetricStatus name:core.ResourceName! currentAverageUtilization:*int32 currentAverageValue:resource.Quantity! container!
ExternalMetricStatus metricName! metricSelector:*meta.LabelSelector currentValue:resource.Quantity! currentAverageValue:*resource.Quantity
`;
