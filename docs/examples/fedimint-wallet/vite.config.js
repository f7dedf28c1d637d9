// `@hpke/common` imports Node's `crypto` only where there is no Web Crypto, so a page never loads it.
const rolldownOptions = { external: (id, importer) => id === 'crypto' && importer?.includes('/@hpke/common/') };

export default {
  base: './',
  build: { rolldownOptions },
  // Fedimint's worker loads its WebAssembly when it is first asked, which only a module can.
  worker: { format: 'es', rolldownOptions },
  // The development server would lose their workers otherwise.
  optimizeDeps: { exclude: ['@wardkeep/client', '@fedimint/transport-web'] },
};
