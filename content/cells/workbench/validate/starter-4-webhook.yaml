# Starter: Trust two registries (webhook)
# Replaces: policy.yaml
# The rule is the webhook in validate.ts.
# To add a ValidatingAdmissionPolicy, paste it here.
