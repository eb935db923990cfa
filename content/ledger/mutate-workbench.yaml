waived:
  direction:
    - The one-pod command runs your webhook
    - Replace MY_IP with
    - webhook.yaml tells the API server
    - When you're done
    - Unlike in the book, the namespaces
    - And your webhook can't look up
