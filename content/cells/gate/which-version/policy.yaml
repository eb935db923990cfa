apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: say-which-version
spec:
  matchConstraints:
    resourceRules:
    - apiGroups: [""]
      apiVersions: [v1]
      resources: [pods]
      operations: [CREATE, UPDATE]
  validations:
  # Every container: object.spec.containers.all(c, TEST)
  # Tests: c.image.endsWith("x"), c.image.matches("regex")
  # Combine tests with ! (not), && (and), || (or).
  # Reading a missing list is an error, so check first:
  # has(object.spec.initContainers)
  - expression: >-
      true
    message: say which version you want
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: say-which-version
spec:
  policyName: say-which-version
  validationActions: [Deny]
