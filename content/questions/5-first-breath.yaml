mystery: never-up
questions:
  - id: nothing-crashed
    title: This container does its job without an error. Why does it keep restarting?
    commands:
      - { run: kubectl run hello --image busybox -- echo hello, shows: created }
      - sleep 2m
      - { run: kubectl logs hello, shows: hello }
      - { run: kubectl get pods, shows: ago) }
    choices:
      - says: Its process exits, and the Pod's `restartPolicy` is `Always`.
        because: A container ends with its first process. By default, the kubelet replaces it even if it succeeded. Another policy lets it finish.
      - says: It fails the kubelet's liveness probe.
        because: A container has no probes unless you write them. The kubelet only saw that this one had exited.
        reread: 22
      - says: runc can't start `echo`.
        because: The log says `hello`, so `echo` ran. If runc couldn't start it, the log would be empty.
        reread: 21
    proof:
      - { run: kubectl run once --image busybox --restart Never -- echo hello, shows: created }
      - sleep 2m
      - { run: kubectl get pod once, shows: once 0/1 Completed 0 }

  - id: empty-log
    title: This container failed, and its log is empty. How far did it get?
    setup:
      - kubectl run nginx --image nginx --restart Never --command -- ngnix
      - sleep 10s
    commands:
      - { run: kubectl get pods, shows: StartError }
      - { run: kubectl logs nginx }
    choices:
      - says: The node couldn't download its image.
        because: Then there would be no container to start, and the status would say `ErrImagePull` or `ImagePullBackOff`.
        reread: 19
      - says: nginx started, and found a mistake in its configuration.
        because: nginx would have said so in the log. A program that starts and then fails gets the status `Error`.
        reread: 22
      - says: It was created, but runc couldn't start its program.
        because: The program never ran, so it couldn't write a log. runc's own message is in the Pod's status, and it shows a typo in `command`.
    proof:
      - {
          run: "kubectl get pod nginx -o jsonpath='{..state.terminated.message}'",
          shows: executable file not found,
        }

  - id: ready-but-silent
    title: Nothing answers on this Pod's port. Why does kubectl say that it's ready?
    setup:
      - kubectl run nginx --image nginx -- sleep 1d
      - sleep 2m
    commands:
      - { run: kubectl exec nginx -- curl -sS localhost, shows: (7) }
      - { run: kubectl get pods, shows: nginx 1/1 Running }
    choices:
      - says: The container has exited, and PLEG hasn't noticed yet.
        because: PLEG checks every second. Besides, `kubectl exec` just ran `curl` in that container, so it's still there.
        reread: 22
      - says: Its process is running, and it has no readiness probe.
        because: Without a probe, any running process counts as ready. This Pod's `args` replaced the image's `CMD`, so that process isn't even nginx.
      - says: kubectl tried another port, and got an answer there.
        because: "`kubectl get` doesn't contact the Pod. It shows the status that the kubelet last reported."
        reread: 23
    proof:
      - { run: "kubectl get pod nginx -o jsonpath='{.spec.containers[0].args}'", shows: sleep }
