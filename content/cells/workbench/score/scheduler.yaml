# The scheduler on the right side of the busy day.
# Your plugin is added to each profile.
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles:
  - schedulerName: default-scheduler
