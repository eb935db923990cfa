contexts:
- name: test
  context: { cluster: kubernetes, user: me }
users:
- name: robot
  user: { tokenFile: robot.token }
- name: me
  user: { client-certificate: me.crt, client-key: me.key }
- name: both
  user:
    client-certificate: me.crt
    client-key: me.key
    tokenFile: robot.token
- name: guest # The API server ignores passwords.
  user: { username: guest, password: guest }
current-context: test
