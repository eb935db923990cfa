waived:
  direction:
    - The one-pod command runs
    - Replace MY_IP with
