import react from '@vitejs/plugin-react';
import { adviseWithoutScript, checks, listModules, target } from '@wardkeep/ui/vite';
import { defineConfig } from 'vite';

/** What ends a script in HTML, or keeps one from ending, stands in strings only. */
const inScript = (code) => code.replace(/<(?=\/?script|!--)/gi, '\\x3C');
const inStyle = (css) => css.replaceAll('</style', '<\\/style');

function putIntoPage(_, bundle) {
  const files = Object.values(bundle);
  const page = files.find(({ fileName }) => fileName.endsWith('.html'));
  const scripts = files.filter(({ type }) => type === 'chunk');
  const styles = files.filter(({ fileName }) => fileName.endsWith('.css'));
  if (page === undefined || scripts.length !== 1) throw new Error('emergency page must be one page with one script');
  const css = styles.map(({ source }) => inStyle(String(source))).join('\n');
  const code = inScript(scripts[0].code);
  // By functions: a `$` in the code means nothing then.
  page.source = String(page.source)
    .replace(/\s*<link rel="stylesheet"[^>]*>/g, '')
    .replace(/\s*<script type="module"[^>]*><\/script>/, () => `\n    <style>${css}</style>`)
    .replace('</body>', () => `<script type="module">${code}</script>\n  </body>`);
  for (const each of [...scripts, ...styles]) delete bundle[each.fileName];
}

/** Puts scripts and styles into the page itself: one file that works from a disk, where browsers load no modules from beside it. */
const oneFile = {
  name: 'one-file',
  enforce: 'post',
  generateBundle: {
    // After Vite itself has finished the code.
    order: 'post',
    handler: putIntoPage,
  },
};

export default defineConfig({
  base: './',
  plugins: [react(), listModules(), adviseWithoutScript, oneFile],
  // Icons and manifest are the portal's.
  publicDir: false,
  build: {
    target,
    // Not among the files of the portal: guardians would serve it, with their policy, and devices keep a copy.
    outDir: 'dist',
    emptyOutDir: true,
    assetsInlineLimit: 10_000_000,
    cssCodeSplit: false,
    modulePreload: false,
    chunkSizeWarningLimit: 10_000,
    reportCompressedSize: false,
    rolldownOptions: { checks, output: { codeSplitting: false } },
  },
});
