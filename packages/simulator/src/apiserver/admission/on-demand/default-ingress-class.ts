/**
 * Adds the default IngressClass to Ingresses that don't name one.
 * Source: plugin/pkg/admission/network/defaultingressclass, 1.36.4.
 */
import { type AdmissionPlugin, concerns } from '#engine';
import type { Ingress } from '../../../api/generated/networking-v1.ts';
import { newestOf } from './default-storage-class.ts';

const IS_DEFAULT = 'ingressclass.kubernetes.io/is-default-class';

export const DefaultIngressClass: AdmissionPlugin = {
  name: 'DefaultIngressClass',
  handles: (attributes) =>
    attributes.operation === 'CREATE' && concerns(attributes, 'ingresses.networking.k8s.io'),

  admit({ object }, { server }) {
    const { metadata, spec } = object as Ingress;
    const named = spec?.ingressClassName ?? metadata.annotations?.['kubernetes.io/ingress.class'];
    if (!spec || named !== undefined) return;
    const defaults = server
      .list('networking.k8s.io', 'ingressclasses')
      .filter((each) => each.metadata.annotations?.[IS_DEFAULT] === 'true');
    const name = newestOf(defaults)?.metadata.name;
    if (name) spec.ingressClassName = name;
  },
};
