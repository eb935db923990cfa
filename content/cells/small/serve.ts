// Starts the compact control plane. This path is documented.
import '../../../src/compact/serve.ts';
