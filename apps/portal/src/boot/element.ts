const DRAWING = new Set(['svg', 'path', 'circle', 'text']);

/** Builds DOM without React. A child that is a string becomes text, never markup. */
export function element(
  tag: string,
  attributes: Readonly<Record<string, string>>,
  ...children: (Node | string)[]
): Element {
  const isDrawing = DRAWING.has(tag);
  const made = isDrawing ? document.createElementNS('http://www.w3.org/2000/svg', tag) : document.createElement(tag);
  for (const [name, value] of Object.entries(attributes)) made.setAttribute(name, value);
  made.append(...children);
  return made;
}
