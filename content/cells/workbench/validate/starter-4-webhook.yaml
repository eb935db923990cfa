# Starter: Trust two registries (webhook)
# Replaces: policy.yaml
# The rule is in webhook.ts.
# To add a ValidatingAdmissionPolicy, paste it here.
