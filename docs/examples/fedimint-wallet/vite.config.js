export default {
  base: './',
  // Fedimint's worker loads its WebAssembly when it is first asked, which only a module can.
  worker: { format: 'es' },
  // Pre-bundling would lose the packages' workers, and reload the page when a backup first loads a module.
  optimizeDeps: { noDiscovery: true },
};
