/** Lets a print style hide everything around a paper, without `:has()`, which Chrome 100 lacks. */

/** A ref for the paper. Each of its ancestors counts the papers that it holds in `data-papers`. */
export function markPaper(paper: HTMLElement | null): () => void {
  const ancestors: HTMLElement[] = [];
  for (let above = paper?.parentElement; above; above = above.parentElement) ancestors.push(above);
  const count = (change: number): void => {
    for (const { dataset } of ancestors) {
      dataset.papers = String(Number(dataset.papers ?? 0) + change);
      if (dataset.papers === '0') delete dataset.papers;
    }
  };
  count(1);
  return () => count(-1);
}
