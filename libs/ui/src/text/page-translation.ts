/**
 * Lets React and a browser's translator share the page.
 *
 * A translator replaces text nodes with its own. React still holds the originals, so removing one throws and empties the
 * page, and changing one leaves the old text on screen. Before React touches an element, this file therefore puts the
 * element's original children back. The translator then translates them again.
 *
 * Translators run outside the page's JavaScript world, so only the page's own changes pass through the wrapped methods.
 */

/** Elements for typed text and codes. A translator must neither upload nor alter them. */
const UNTRANSLATED = 'textarea, code, pre, .ward-mono';

const originalChildren = new WeakMap<Node, readonly Node[]>();
const originalParents = new WeakMap<Node, Node>();

/** The children that `parent` had before `changes`, which are given oldest first. */
function childrenBefore(parent: Node, changes: readonly MutationRecord[]): Node[] {
  return changes.reduceRight<Node[]>(
    (children, { previousSibling, addedNodes, removedNodes }) => {
      const at = previousSibling === null ? 0 : children.indexOf(previousSibling) + 1;
      children.splice(at, addedNodes.length, ...removedNodes);
      return children;
    },
    [...parent.childNodes],
  );
}

function rememberOriginals(changes: readonly MutationRecord[]): void {
  for (const { target, removedNodes } of changes) {
    if (originalChildren.has(target) || ![...removedNodes].some((node) => node instanceof Text)) continue;
    const children = childrenBefore(
      target,
      changes.filter((change) => change.target === target),
    );
    originalChildren.set(target, children);
    for (const child of children) originalParents.set(child, target);
  }
}

/** Children that are in place are not moved, so that a field among them keeps the focus. */
function restoreOriginals(parent: Node): void {
  const children = originalChildren.get(parent);
  if (children === undefined) return;
  originalChildren.delete(parent);
  for (const child of [...parent.childNodes]) if (!children.includes(child)) parent.removeChild(child);
  for (const [at, child] of children.entries()) {
    if (parent.childNodes[at] !== child) parent.insertBefore(child, parent.childNodes[at] ?? null);
  }
}

/** Call it once, before the first render. */
export function allowPageTranslation(): void {
  const observer = new MutationObserver(rememberOriginals);
  observer.observe(document.body, { childList: true, subtree: true });
  for (const name of ['appendChild', 'insertBefore', 'removeChild', 'nodeValue', 'textContent']) {
    const descriptor = Object.getOwnPropertyDescriptor(Node.prototype, name) ?? {};
    const slot = 'set' in descriptor ? 'set' : 'value';
    const native = Reflect.get(descriptor, slot) as (...values: unknown[]) => unknown;
    function change(this: Node, ...values: unknown[]): unknown {
      rememberOriginals(observer.takeRecords());
      restoreOriginals(this instanceof Text ? (originalParents.get(this) ?? this) : this);
      const [child] = values;
      if (child instanceof Element && child.matches(UNTRANSLATED)) child.setAttribute('translate', 'no');
      const result = native.apply(this, values);
      // Discards the record of this change, which is not a translator's.
      observer.takeRecords();
      return result;
    }
    Object.defineProperty(Node.prototype, name, { ...descriptor, [slot]: change });
  }
}
