/** A sentence that a browser may translate, except for a part that is secret or must be read out as it is. */

interface VerbatimProps {
  /** Its first occurrence is kept from translators. */
  readonly part: string;
  readonly sentence: string;
}

export function Verbatim({ part, sentence }: VerbatimProps): React.JSX.Element {
  const at = sentence.indexOf(part);
  if (part === '' || at < 0) return <>{sentence}</>;
  return (
    <>
      {sentence.slice(0, at)}
      <span translate="no">{part}</span>
      {sentence.slice(at + part.length)}
    </>
  );
}
