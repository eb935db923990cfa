/** Written by scripts/generate-go-types.ts from k8s.io/apiextensions-apiserver v0.36.4/pkg/apis/apiextensions/v1/types.go; do not edit. Read by go-types.ts. */
export const apiextensionsV1 = `package apiextensions
ConversionStrategyType=string
CustomResourceDefinitionSpec group! names:CustomResourceDefinitionNames! scope:ResourceScope! versions:[]CustomResourceDefinitionVersion! conversion:*CustomResourceConversion preserveUnknownFields:bool
CustomResourceConversion strategy:ConversionStrategyType! webhook:*WebhookConversion
WebhookConversion clientConfig:*WebhookClientConfig conversionReviewVersions:[]string!
WebhookClientConfig url:*string service:*ServiceReference caBundle:[]byte
ServiceReference namespace! name! path:*string port:*int32
CustomResourceDefinitionVersion name! served:bool! storage:bool! deprecated:bool deprecationWarning:*string schema:*CustomResourceValidation subresources:*CustomResourceSubresources additionalPrinterColumns:[]CustomResourceColumnDefinition selectableFields:[]SelectableField
SelectableField jsonPath!
CustomResourceColumnDefinition name! type! format description priority:int32 jsonPath!
CustomResourceDefinitionNames plural! singular shortNames:[]string kind! listKind categories:[]string
ResourceScope=string
ConditionStatus=string
CustomResourceDefinitionConditionType=string
CustomResourceDefinitionCondition type:CustomResourceDefinitionConditionType! status:ConditionStatus! lastTransitionTime:meta.Time reason message observedGeneration:int64
CustomResourceDefinitionStatus conditions:[]CustomResourceDefinitionCondition!#type acceptedNames:CustomResourceDefinitionNames! storedVersions:[]string! observedGeneration:int64
CustomResourceDefinition +meta.TypeMeta metadata:meta.ObjectMeta spec:CustomResourceDefinitionSpec! status:CustomResourceDefinitionStatus
CustomResourceValidation openAPIV3Schema:*JSONSchemaProps
CustomResourceSubresources status:*CustomResourceSubresourceStatus scale:*CustomResourceSubresourceScale
CustomResourceSubresourceStatus 
CustomResourceSubresourceScale specReplicasPath! statusReplicasPath! labelSelectorPath:*string
ConversionReview +meta.TypeMeta request:*ConversionRequest response:*ConversionResponse
ConversionRequest uid:types.UID! desiredAPIVersion! objects:[]runtime.RawExtension!
ConversionResponse uid:types.UID! convertedObjects:[]runtime.RawExtension! result:meta.Status!
FieldValueErrorReason=string
JSONSchemaProps id $schema:JSONSchemaURL $ref:*string description type format title default:*JSON maximum:*float64 exclusiveMaximum:bool minimum:*float64 exclusiveMinimum:bool maxLength:*int64 minLength:*int64 pattern maxItems:*int64 minItems:*int64 uniqueItems:bool multipleOf:*float64 enum:[]JSON maxProperties:*int64 minProperties:*int64 required:[]string items:*JSONSchemaPropsOrArray allOf:[]JSONSchemaProps oneOf:[]JSONSchemaProps anyOf:[]JSONSchemaProps not:*JSONSchemaProps properties:map[string]JSONSchemaProps additionalProperties:*JSONSchemaPropsOrBool patternProperties:map[string]JSONSchemaProps dependencies:JSONSchemaDependencies additionalItems:*JSONSchemaPropsOrBool definitions:JSONSchemaDefinitions externalDocs:*ExternalDocumentation example:*JSON nullable:bool x-kubernetes-preserve-unknown-fields:*bool x-kubernetes-embedded-resource:bool x-kubernetes-int-or-string:bool x-kubernetes-list-map-keys:[]string x-kubernetes-list-type:*string x-kubernetes-map-type:*string x-kubernetes-validations:ValidationRules~rule#rule
ValidationRules=[]ValidationRule
ValidationRule rule! message messageExpression reason:*FieldValueErrorReason fieldPath optionalOldSelf:*bool
JSON=runtime.RawExtension
JSONSchemaURL=string
JSONSchemaPropsOrArray=runtime.RawExtension
JSONSchemaPropsOrBool=runtime.RawExtension
JSONSchemaDependencies=map[string]JSONSchemaPropsOrStringArray
JSONSchemaPropsOrStringArray=runtime.RawExtension
JSONSchemaDefinitions=map[string]JSONSchemaProps
ExternalDocumentation description url
`;
