import { type ComponentChildren, Fragment } from 'preact';
import { mapCode } from './backticks.ts';

/**
 * Matches inline Markdown: code, strong, emphasis, a link, or the line break of a blank line or list item. Code is
 * matched first, so that nothing in it is read as markup, and together with the punctuation that touches it.
 */
const MARKUP =
  /[(„“]?`[^`]*`[).,:;?!“”]*|\*\*([^\s*].*?)\*\*|(?<![\w*])\*([^\s*][^*`]*)(?<!\s)\*(?![\w*])|\[([^[\]]+)\]\((https:\/\/[^\s)]+)\)|(\n\n|\n(?=(?:-|\d+\.) ))/g;

/**
 * Renders a code span. Short hyphenated words get their own element, so that CSS can keep command options from
 * wrapping at their dashes.
 */
function Code({ text }: { readonly text: string }) {
  return (
    <code>
      {text
        .split(/(?<!\S)(?=\S*-)(\S{2,24})(?!\S)/)
        .map((part, at) => (at % 2 ? <span key={at}>{part}</span> : part))}
    </code>
  );
}

interface Props {
  readonly text: string;
  readonly wrapCode?: ((span: RegExpExecArray, code: ComponentChildren) => ComponentChildren) | undefined;
}

function renderMatch(match: RegExpExecArray, { wrapCode }: Props) {
  const [whole, strong, emphasis, label, href, lineBreak] = match;
  if (strong)
    return (
      <strong>
        <InlineMarkdown text={strong} />
      </strong>
    );
  if (emphasis) return <em>{emphasis}</em>;
  if (label)
    return (
      <a href={href} rel="noreferrer">
        <InlineMarkdown text={label} />
      </a>
    );
  if (wrapCode && whole.includes('`')) return wrapCode(match, <InlineMarkdown text={whole} />);
  return lineBreak ? <br /> : mapCode(whole, (piece) => <Code key={piece} text={piece} />);
}

/**
 * Renders the inline Markdown of a question or exercise: code, emphasis, links and line breaks. HTML is shown as
 * text.
 */
export function InlineMarkdown(props: Props) {
  const { text } = props;
  let from = 0;
  const parts = [...text.matchAll(MARKUP)].map((match) => {
    const before = text.slice(from, match.index);
    from = match.index + match[0].length;
    return (
      <Fragment key={match.index}>
        {before}
        {renderMatch(match, props)}
      </Fragment>
    );
  });
  return (
    <>
      {parts}
      {text.slice(from)}
    </>
  );
}

export function Paragraph({ class: name, ...props }: Props & { readonly class?: string }) {
  return (
    <p class={name}>
      <InlineMarkdown {...props} />
    </p>
  );
}
