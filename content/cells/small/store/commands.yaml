# put KEY PHASE, delete KEY, or watch REVISION
- put pods/nginx Pending
- put pods/nginx Running
- put pods/redis Pending
- watch 1
- delete pods/redis
