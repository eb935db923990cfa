current-context: test
contexts:
- name: test
  context: { cluster: kubernetes, user: me }
users:
- name: me
  user: { client-certificate: me.crt, client-key: me.key }
- name: robot
  user: { tokenFile: robot.token }
- name: both
  user:
    client-certificate: me.crt
    client-key: me.key
    tokenFile: robot.token
- name: guest # The API server ignores passwords.
  user: { username: guest, password: guest }
