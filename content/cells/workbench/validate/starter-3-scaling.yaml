# Starter: Limit scaling
# Replaces: policy.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: scale-slowly }
spec:
  paramKind: { apiVersion: v1, kind: ConfigMap }
  validations:
  # kubectl scale gets past this: it uses deployments/scale.
  - expression: |
      object.spec.replicas - oldObject.spec.replicas <=
        int(params.data.step)
    message: Add fewer replicas at a time.
  matchConstraints:
    resourceRules:
    - apiGroups: [apps]
      apiVersions: [v1]
      resources: [deployments]
      operations: [UPDATE]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: scale-slowly }
spec:
  policyName: scale-slowly
  validationActions: [Deny]
  paramRef:
    name: scaling
    namespace: default
    parameterNotFoundAction: Deny
---
apiVersion: v1
kind: ConfigMap
metadata: { name: scaling }
data: { step: '3' }
