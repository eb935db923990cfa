# Starter: Add a label (policy)
# Replaces: policy.yaml
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: { name: default-team }
spec:
  matchConditions:
  - name: has-no-team
    expression: '!object.metadata.?labels.?team.hasValue()'
  mutations:
  # The API server merges this into the Pod.
  - patchType: ApplyConfiguration
    applyConfiguration:
      expression: |
        Object{
          metadata: Object.metadata{ labels: {'team': 'web'} }
        }
  reinvocationPolicy: IfNeeded
  matchConstraints:
    resourceRules:
    - apiGroups: ['']
      apiVersions: [v1]
      resources: [pods]
      operations: [CREATE]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: { name: default-team }
spec:
  policyName: default-team
