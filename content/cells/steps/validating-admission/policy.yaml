apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: no-privileged }
spec:
  validations:
  # ? and orValue allow for a field that's missing.
  - expression: |
      object.spec.containers.all(c,
        !c.?securityContext.?privileged.orValue(false))
    message: No privileged containers.
  matchConstraints:
    resourceRules:
    - apiGroups: ['']
      apiVersions: [v1]
      resources: [pods]
      operations: [CREATE]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: no-privileged }
spec:
  policyName: no-privileged
  validationActions: [Deny]
