/** The built page's only script, which loads the rest. */
import { bootPage } from '@wardkeep/ui/boot';

void bootPage((root) => {
  const progress = document.createElement('progress');
  progress.className = 'ward-starting';
  progress.setAttribute('aria-label', document.title);
  root.replaceChildren(progress);
});
