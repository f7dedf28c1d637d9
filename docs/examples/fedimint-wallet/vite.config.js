export default {
  base: './',
  // Fedimint's worker loads its WebAssembly when it is first asked, which only a module can.
  worker: { format: 'es' },
  // The development server would lose their workers otherwise.
  optimizeDeps: { exclude: ['@wardkeep/client', '@fedimint/transport-web'] },
};
