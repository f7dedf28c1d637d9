/** Runs in an app's page. Types the sample person's answers, and tells the playground which screen is open. */
import type { DeviceSetup } from '../views.js';
import { fetchSetup } from './setup.js';

const filled = new WeakSet<Element>();

function fill(answers: DeviceSetup['answers']): void {
  for (const field of document.querySelectorAll<HTMLInputElement>(
    'input:not([type=radio], [type=checkbox]), textarea',
  )) {
    const label = field.labels?.[0]?.textContent ?? '';
    const [, answer] = Object.entries(answers).find(([start]) => label.startsWith(start)) ?? [];
    // Only once, so that the visitor can try a wrong answer.
    if (answer === undefined || filled.has(field)) continue;
    filled.add(field);
    if (field.value !== '') continue;
    // React ignores a value that was set through its own property on the element.
    Reflect.set(Object.getPrototypeOf(field) as object, 'value', answer, field);
    field.dispatchEvent(new Event('input', { bubbles: true }));
  }
}

void fetchSetup().then(({ answers }) => {
  const onChange = (): void => {
    fill(answers);
    top?.postMessage(location.hash, '*');
  };
  new MutationObserver(onChange).observe(document, { childList: true, subtree: true });
  onChange();
});
