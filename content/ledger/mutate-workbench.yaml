waived:
  direction:
    - The one-pod command runs your webhook
    - Replace MY_IP with
