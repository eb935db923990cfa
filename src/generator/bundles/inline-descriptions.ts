/** Puts the API's descriptions into a bundle as data, so that it needs neither Node.js nor the package that has them. */
import type { Plugin } from 'rolldown';

export const inlineDescriptions: Plugin = {
  name: 'inline-descriptions',
  load: {
    filter: { id: /open-api[\\/]client-descriptions\.js$/ },
    async handler() {
      const { descriptions } = await import(
        '@one-pod/simulator/internal/apiserver/open-api/client-descriptions.js'
      );
      return `export const descriptions = JSON.parse(${JSON.stringify(JSON.stringify(descriptions))});`;
    },
  },
};
