# Starter: Deny :latest
# Replaces: policy.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: { name: no-latest }
spec:
  variables:
  - name: containers
    expression: |
      object.spec.containers +
        object.spec.?initContainers.orValue([])
  validations:
  # No tag means :latest, and a registry's port isn't a tag.
  - expression: |
      variables.containers.all(c,
        c.image.matches(':[^/]+$') &&
        !c.image.endsWith(':latest'))
    message: Choose a version.
  matchConstraints:
    resourceRules:
    - apiGroups: ['']
      apiVersions: [v1]
      resources: [pods]
      operations: [CREATE]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: { name: no-latest }
spec:
  policyName: no-latest
  validationActions: [Deny]
