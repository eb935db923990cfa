mystery: locked-out
questions:
  - id: no-such-image
    title: There's no image called `ngnix`. Why doesn't kubectl complain?
    commands:
      - { run: kubectl run nginx --image ngnix, shows: pod/nginx created }
    choices:
      - says: kubectl corrected the typo.
        because: kubectl copies what you typed into its template, letter for letter.
        reread: 1
      - says: To kubectl, the image is just a word in a document.
        because: kubectl writes the name into the Pod, and sends it off. The typo only matters later, when a node tries to download the image.
      - says: The list of images in kubectl's cache is out of date.
        because: The cache says which kinds of objects the cluster has, and at which paths. It has nothing about images.
        reread: 4
    proof:
      - { run: "kubectl get pod nginx -o jsonpath='{.spec.containers[0].image}'", shows: ngnix }

  - id: missing-pod
    title: You started nginx in this cluster a minute ago, and it's still running. Why isn't it listed?
    setup:
      - kubectl run nginx --image nginx
      - kubectl create namespace shop
      - kubectl config set-context --current --namespace shop
      - sleep 1m
    commands:
      - { run: kubectl get pods, shows: No resources found in shop namespace }
    choices:
      - says: kubectl answered from its cache.
        because: kubectl caches the path for Pods, but not the Pods. It asks the API server for those each time.
        reread: 4
      - says: kubectl doesn't trust the server's certificate.
        because: Then kubectl would stop with an error, before it sent the request. An empty list is an answer from the server.
        reread: 3
      - says: Your context now names another namespace.
        because: Your command didn't mention `shop`, so that came from your kubeconfig. nginx is still in `default`.
    proof:
      - { run: kubectl get pods -n default, shows: nginx 1/1 Running }

  - id: already-exists
    title: This command failed. How far did your Pod get?
    setup:
      - kubectl run nginx --image nginx
    commands:
      - { run: kubectl run nginx --image nginx, shows: Error from server (AlreadyExists) }
    choices:
      - says: It reached the API server, which turned it down.
        because: "`Error from server` means that the kubeconfig and the connection both worked. kubectl sent its `POST`, and the answer was `409 Conflict`. `apply` would have asked for the Pod first."
      - says: It never left your computer, because kubectl remembered the name.
        because: kubectl doesn't remember your Pods. It fills in its template, and leaves it to the server to say whether the name is free.
        reread: 4
      - says: It was still waiting for the TLS handshake.
        because: The handshake only deals with certificates and keys. This server knows your Pod's name, so it has read the request.
        reread: 3
    proof:
      - { run: kubectl run nginx --image nginx -v=6 2>&1 | grep POST, shows: 409 Conflict }
