# Starter: MostAllocated
# Replaces: scheduler.yaml
# A built-in plugin can pack tightly, too.
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
  - pluginConfig:
      - name: NodeResourcesFit
        args:
          scoringStrategy:
            type: MostAllocated
    plugins:
      score:
        enabled:
          # At weight 1, the default spreading wins.
          - name: NodeResourcesFit
            weight: 5
