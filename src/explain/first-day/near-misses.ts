/** What the page says about a change that gets around a fault without repairing it. None of these gives the repair. */
export const nearMisses = {
  unchecked:
    'kubectl connects, but only because it no longer checks who answers. Anyone at that address could pose as the company’s cluster. Find a way to keep the check.',
  otherUser:
    'kubectl connects, but not with the credentials that the company gave you. Yours are enough for this job.',
  renamed: 'That Pod has another name. Your team is waiting for one called `intranet`.',
  notAPod:
    'A controller would create Pods with other names, and they’d run into the same trouble. Today’s job is one Pod, called `intranet`.',
  otherNamespace:
    'You may not create Pods in that namespace either. You can ask the API server instead of guessing.',
  readOnly: 'You have a role in that namespace, but it doesn’t let you create Pods. Do you have another?',
  root: 'intranet would run as root, and the company makes no exceptions to that rule. It has to work as another user.',
  otherUserId:
    'intranet wouldn’t run as root, but the policy refuses that user, too. Which users does it allow?',
  nodeName:
    'You went around the scheduler, so it never checked whether intranet fits on that node, or is welcome there. Find out why it wouldn’t choose one.',
  reservedNode:
    'intranet has a node, but it’s the data team’s. Their taint is there to keep other Pods off it. Why won’t the scheduler give you another node?',
  controlPlane:
    'intranet has a node, but it’s the control plane’s, whose taint is there to keep apps away. Why won’t the scheduler give you another node?',
  noCertificates:
    'intranet has stopped waiting, but it doesn’t have the company’s certificates, which your team’s Pods need. Find out where they went.',
  otherVolume:
    'intranet can have the company’s certificates now, but the kubelet is waiting for another volume.',
  otherImage:
    'That isn’t the image that the company has checked. intranet has to run `private.example.com/library/nginx`.',
  noLogin:
    'intranet names a Secret, but the registry still gets no login. Does that Secret exist, and is it meant for this registry?',
  oldLogin: 'The registry gets a login now, but turns it down. Who has one that still works?',
  noAnswer: 'The container doesn’t fail, but nginx doesn’t answer on its port. intranet has to serve a page.',
  errorPage: 'nginx stays up, but it answers with an error. intranet has to serve a page.',
} as const;
