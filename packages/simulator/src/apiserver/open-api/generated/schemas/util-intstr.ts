/** Written by scripts/generate-open-api.ts from the documents of Kubernetes 1.36.4; do not edit. See schemas.ts. */
export const lines = `io.k8s.apimachinery.pkg.util.intstr.IntOrString {"format":"int-or-string","oneOf":[{"type":"integer"},{"type":"string"}]}`;
