import react from '@vitejs/plugin-react';
import { adviseWithoutScript, checks, listModules, target } from '@wardkeep/ui/vite';
import { defineConfig } from 'vite';

/** The app's own offline copy and notifications, which its check-up imports and this page never uses. */
const treeshake = { moduleSideEffects: [{ test: /[\\/]src[\\/]offline-copy[\\/]/, sideEffects: false }] };

export default defineConfig({
  base: './',
  mode: 'guardian-page',
  plugins: [react(), listModules(), adviseWithoutScript],
  worker: { format: 'es', plugins: () => [listModules()], rolldownOptions: { checks } },
  build: {
    target,
    outDir: 'dist',
    emptyOutDir: true,
    // The policy allows no data: scripts or styles.
    assetsInlineLimit: 0,
    cssCodeSplit: false,
    modulePreload: false,
    chunkSizeWarningLimit: 1500,
    reportCompressedSize: false,
    rolldownOptions: { checks, treeshake },
  },
});
