/**
 * What this browser has last exported to leave its address. It is stored, because a phone reloads this page while she is in the
 * app, and she may confirm days later. The words open only copies of the keys that this browser holds anyway.
 */
export interface LastExport {
  readonly words: readonly string[];
  readonly holdings: readonly string[];
}

const keyOf = (federationId: string): string => `wardkeep-leaving ${federationId}`;

export function findLastExport(federationId: string): LastExport | null {
  const [words, holdings] = localStorage.getItem(keyOf(federationId))?.split('\n') ?? [];
  return words === undefined || holdings === undefined
    ? null
    : { words: words.split(' '), holdings: holdings.split(' ') };
}

export function keepLastExport(federationId: string, { words, holdings }: LastExport): void {
  localStorage.setItem(keyOf(federationId), `${words.join(' ')}\n${holdings.join(' ')}`);
}

export function forgetLastExport(federationId: string): void {
  localStorage.removeItem(keyOf(federationId));
}
