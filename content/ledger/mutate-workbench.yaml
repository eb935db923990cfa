waived:
  direction:
    - The one-pod command runs your webhook
    - If you've pasted a policy
    - It needs no server
    - Replace MY_IP with
    - webhook.yaml tells the API server
    - When you're done
    - Unlike in the book, your webhook
    - To cover the others
