/** Written by scripts/generate-go-types.ts from k8s.io/api v0.36.4/certificates/v1/types.go; do not edit. Read by go-types.ts. */
export const certificatesV1 = `package certificates
CertificateSigningRequest +meta.TypeMeta metadata:meta.ObjectMeta spec:CertificateSigningRequestSpec! status:CertificateSigningRequestStatus
CertificateSigningRequestSpec request:[]byte! signerName! expirationSeconds:*int32 usages:[]KeyUsage username uid groups:[]string extra:map[string]ExtraValue
ExtraValue=[]string
CertificateSigningRequestStatus conditions:[]CertificateSigningRequestCondition#type certificate:[]byte
RequestConditionType=string
CertificateSigningRequestCondition type:RequestConditionType! status:core.ConditionStatus! reason message lastUpdateTime:meta.Time lastTransitionTime:meta.Time
KeyUsage=string
`;
