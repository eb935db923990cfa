/** Written by scripts/generate-go-types.ts from k8s.io/api v0.36.4/resource/v1/types.go; do not edit. Read by go-types.ts. */
export const resourceV1 = `package resource
ResourceSlice +meta.TypeMeta metadata:meta.ObjectMeta spec:ResourceSliceSpec!
ResourceSliceSpec driver! pool:ResourcePool! nodeName:*string nodeSelector:*core.NodeSelector allNodes:*bool devices:[]Device perDeviceNodeSelection:*bool sharedCounters:[]CounterSet
CounterSet name! counters:map[string]Counter
ResourcePool name! generation:int64! resourceSliceCount:int64!
Device name! attributes:map[QualifiedName]DeviceAttribute capacity:map[QualifiedName]DeviceCapacity consumesCounters:[]DeviceCounterConsumption nodeName:*string nodeSelector:*core.NodeSelector allNodes:*bool taints:[]DeviceTaint bindsToNode:*bool bindingConditions:[]string bindingFailureConditions:[]string allowMultipleAllocations:*bool nodeAllocatableResourceMappings:map[core.ResourceName]NodeAllocatableResourceMapping
NodeAllocatableResourceMapping capacityKey:*QualifiedName allocationMultiplier:*resource.Quantity
DeviceCounterConsumption counterSet! counters:map[string]Counter
DeviceCapacity value:resource.Quantity! requestPolicy:*CapacityRequestPolicy
Counter value:resource.Quantity!
CapacityRequestPolicy default:*resource.Quantity! validValues:[]resource.Quantity validRange:*CapacityRequestPolicyRange
CapacityRequestPolicyRange min:*resource.Quantity max:*resource.Quantity step:*resource.Quantity
QualifiedName=string
FullyQualifiedName=string
DeviceAttribute int:*int64 bool:*bool string:*string version:*string ints:[]int64 bools:[]bool strings:[]string versions:[]string
DeviceTaint key! value effect:DeviceTaintEffect! timeAdded:*meta.Time
DeviceTaintEffect=string
ResourceClaim +meta.TypeMeta metadata:meta.ObjectMeta spec:ResourceClaimSpec! status:ResourceClaimStatus
ResourceClaimSpec devices:DeviceClaim!
DeviceClaim requests:[]DeviceRequest! constraints:[]DeviceConstraint config:[]DeviceClaimConfiguration
DeviceRequest name! exactly:*ExactDeviceRequest firstAvailable:[]DeviceSubRequest
ExactDeviceRequest deviceClassName! selectors:[]DeviceSelector allocationMode:DeviceAllocationMode count:int64 adminAccess:*bool tolerations:[]DeviceToleration capacity:*CapacityRequirements
DeviceSubRequest name! deviceClassName! selectors:[]DeviceSelector allocationMode:DeviceAllocationMode count:int64 tolerations:[]DeviceToleration capacity:*CapacityRequirements
CapacityRequirements requests:map[QualifiedName]resource.Quantity
DeviceAllocationMode=string
DeviceSelector cel:*CELDeviceSelector
CELDeviceSelector expression!
DeviceConstraint requests:[]string matchAttribute:*FullyQualifiedName distinctAttribute:*FullyQualifiedName
DeviceClaimConfiguration requests:[]string +DeviceConfiguration
DeviceConfiguration opaque:*OpaqueDeviceConfiguration
OpaqueDeviceConfiguration driver! parameters:runtime.RawExtension!
DeviceToleration key operator:DeviceTolerationOperator value effect:DeviceTaintEffect tolerationSeconds:*int64
DeviceTolerationOperator=string
ResourceClaimStatus allocation:*AllocationResult reservedFor:[]ResourceClaimConsumerReference~uid#uid devices:[]AllocatedDeviceStatus#driver,device,pool,shareID
ResourceClaimConsumerReference apiGroup resource! name! uid:types.UID!
AllocationResult devices:DeviceAllocationResult nodeSelector:*core.NodeSelector allocationTimestamp:*meta.Time
DeviceAllocationResult results:[]DeviceRequestAllocationResult config:[]DeviceAllocationConfiguration
DeviceRequestAllocationResult request! driver! pool! device! adminAccess:*bool tolerations:[]DeviceToleration bindingConditions:[]string bindingFailureConditions:[]string shareID:*types.UID consumedCapacity:map[QualifiedName]resource.Quantity
DeviceAllocationConfiguration source:AllocationConfigSource! requests:[]string +DeviceConfiguration
AllocationConfigSource=string
DeviceClass +meta.TypeMeta metadata:meta.ObjectMeta spec:DeviceClassSpec!
DeviceClassSpec selectors:[]DeviceSelector config:[]DeviceClassConfiguration extendedResourceName:*string
DeviceClassConfiguration +DeviceConfiguration
ResourceClaimTemplate +meta.TypeMeta metadata:meta.ObjectMeta spec:ResourceClaimTemplateSpec!
ResourceClaimTemplateSpec metadata:meta.ObjectMeta spec:ResourceClaimSpec!
AllocatedDeviceStatus driver! pool! device! shareID:*string conditions:[]meta.Condition!#type data:*runtime.RawExtension networkData:*NetworkDeviceData
NetworkDeviceData interfaceName ips:[]string hardwareAddress
`;
