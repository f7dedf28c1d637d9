/** Runs in the portal's page of a letter. Hides the rest, as printing does, and points to the words to compare. */
const WORDS = '.portal-paper .ward-public';

const style = new CSSStyleSheet();
style.replaceSync(`
  body[data-papers] :not(.portal-papers, .portal-papers *, [data-papers]) { display: none !important }
  [data-papers] { max-width: none !important; margin: 0 !important; padding: 0 !important; background: white !important }
  .portal-paper { margin-inline: auto; border: 0 !important }
  ${WORDS} { background: #fff3bf }`);
document.adoptedStyleSheets = [...document.adoptedStyleSheets, style];

const observer = new MutationObserver(() => {
  const words = document.querySelector(WORDS);
  if (words === null) return;
  observer.disconnect();
  // Unlike `scrollIntoView`, this leaves the playground's own page where it is.
  requestAnimationFrame(() => scrollBy(0, words.getBoundingClientRect().bottom + 16 - innerHeight));
});
observer.observe(document, { childList: true, subtree: true });

export {};
