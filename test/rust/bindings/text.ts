/** Rust's spelling of names and doc comments. */
import ts from 'typescript';

export const snake = (name: string): string => name.replaceAll(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);

export const pascal = (name: string): string =>
  name.replaceAll(/(?:^|[-_])(.)/g, (_, letter: string) => letter.toUpperCase());

export const indent = (lines: readonly string[]): string[] => lines.map((line) => line && `    ${line}`);

export function docLines(comment: string): string[] {
  const text = comment
    .replaceAll(/\{@link ([^}\s]+)\s*\}/g, '`$1`')
    .replaceAll(/`[a-z]\w*`/g, snake)
    .replaceAll(/`?\b[Nn]ull\b`?/g, '`None`');
  return text
    .split(/\n\s*\n/)
    .flatMap((paragraph) => ['', ...(paragraph.replaceAll(/\s+/g, ' ').match(/\S.{0,106}(?= |$)/g) ?? [])])
    .slice(1)
    .map((line) => `/// ${line}`.trim());
}

/** The symbol's TSDoc, without its examples and lists of error classes. */
export function docsOf(symbol: ts.Symbol | undefined, checker: ts.TypeChecker): string[] {
  const returns = (symbol?.getJsDocTags(checker) ?? []).filter(({ name }) => name === 'returns');
  const paragraphs = [
    ts.displayPartsToString(symbol?.getDocumentationComment(checker)),
    ...returns.map(({ text }) => `Returns ${ts.displayPartsToString(text)}.`),
  ];
  return docLines(paragraphs.join('\n\n').trim());
}
