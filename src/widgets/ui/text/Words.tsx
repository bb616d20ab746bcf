import { mapCode } from './backticks.ts';

/** An element around each short hyphenated word lets a style sheet keep options from breaking at their dashes. */
function Code({ text }: { readonly text: string }) {
  return (
    <code>
      {text
        .split(/(?<!\S)(?=\S*-)(\S{2,24})(?!\S)/)
        .map((part, at) => (at % 2 ? <span key={at}>{part}</span> : part))}
    </code>
  );
}

/** A sentence of the question bank: what stands between backticks is typed or printed by programs. */
export function Words({ text }: { readonly text: string }) {
  return (
    <>
      {mapCode(text, (piece) => (
        <Code key={piece} text={piece} />
      ))}
    </>
  );
}
