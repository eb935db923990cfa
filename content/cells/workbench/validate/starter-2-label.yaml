# Starter: Require a label
# Replaces: policy.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: needs-app }
spec:
  validations:
  # With ?, an object without labels doesn't cause an error.
  - expression: object.metadata.?labels.?app.hasValue()
    message: Add the label app.
  matchConstraints:
    resourceRules:
    - apiGroups: ['', apps]
      apiVersions: [v1]
      resources: [pods, services, deployments]
      operations: [CREATE]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: needs-app }
spec:
  policyName: needs-app
  validationActions: [Deny]
