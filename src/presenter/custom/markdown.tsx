/** Markdown on a slide. The parser's tokens become elements, so no text is ever read as HTML. */
import type { Token } from 'markdown-it';
import { type ComponentChild, h } from 'preact';
import { type DeckImage, imageName } from './deck.ts';
import { CELLS_MAX, parseMarkdown, readableUrl } from './markdown-parser.ts';

const WEB_URL = /^https?:\/\/./i;
/** Matches a path or URL, as opposed to a bare file name. */
const PATH_OR_URL = /[:/\\]/;

export interface MarkdownIssue {
  readonly issue: 'remote-image' | 'unknown-image' | 'no-alt' | 'link' | 'large-table';
  readonly target: string;
}

export interface SlideContent {
  readonly blocks: readonly ComponentChild[];
  /** The images shown beside the blocks. Without a list, table or code, they stay among the blocks. */
  readonly aside: readonly ComponentChild[];
  readonly issues: readonly MarkdownIssue[];
}

interface Branch {
  readonly token: Token;
  readonly children: readonly Branch[];
}

interface Context {
  readonly images: readonly DeckImage[];
  readonly issues: MarkdownIssue[];
}

function toTree(tokens: readonly Token[]): Branch[] {
  const top: Branch[] = [];
  const open = [top];
  for (const token of tokens) {
    const children = toTree(token.children ?? []);
    if (token.nesting === -1) open.pop();
    else open.at(-1)?.push(...(token.type === 'inline' ? children : [{ token, children }]));
    if (token.nesting === 1) open.push(children);
  }
  return top;
}

const attributeOf = (token: Token, attribute: string) => String(token.attrGet(attribute) ?? '');
const plainText = ({ token, children }: Branch): string =>
  children.length > 0 ? children.map(plainText).join('') : token.content;

function toImage(branch: Branch, { images, issues }: Context): ComponentChild {
  const target = readableUrl(attributeOf(branch.token, 'src'));
  const isAddress = PATH_OR_URL.test(target);
  const image = isAddress ? undefined : images.find(({ name }) => name === imageName(target));
  const alt = plainText(branch) || (image?.alt.trim() ?? '');
  if (!image) {
    issues.push({ issue: isAddress ? 'remote-image' : 'unknown-image', target });
    return <span class="own-no-image">{alt || target}</span>;
  }
  if (alt === '') issues.push({ issue: 'no-alt', target: image.name });
  return <img src={image.data} alt={alt} />;
}

function toCode({ content }: Token): ComponentChild {
  const longest = Math.max(1, ...content.split('\n').map(({ length }) => length));
  return (
    <pre style={{ '--characters': String(longest) }}>
      <code>{content.replace(/\n$/, '')}</code>
    </pre>
  );
}

function toElement(branch: Branch, context: Context): ComponentChild {
  const { token } = branch;
  if (token.type === 'image') return toImage(branch, context);
  const children = branch.children.map((child) => toElement(child, context));
  switch (token.type) {
    case 'text':
    case 'text_special':
      return token.content;
    case 'code_inline':
      return <code>{token.content}</code>;
    case 'fence':
    case 'code_block':
      return toCode(token);
    case 'heading_open':
      return <h3>{children}</h3>;
    case 'ordered_list_open':
      return <ol start={Number(token.attrGet('start') ?? 1)}>{children}</ol>;
    case 'link_open': {
      const href = attributeOf(token, 'href');
      if (WEB_URL.test(href)) return h('a', { href, target: '_blank', rel: 'noreferrer' }, children);
      context.issues.push({ issue: 'link', target: readableUrl(href) });
      return children;
    }
    default: {
      const align = /left|center|right/.exec(attributeOf(token, 'style'))?.[0];
      return token.hidden ? children : h(token.tag, { 'data-align': align }, ...children);
    }
  }
}

const isImage = ({ token }: Branch) => token.type === 'image';
const isBlank = ({ token }: Branch) =>
  token.tag === 'br' || (token.type === 'text' && token.content.trim() === '');
const isFigure = ({ token, children }: Branch) =>
  token.tag === 'p' && children.some(isImage) && children.every((one) => isImage(one) || isBlank(one));

export function renderMarkdown(source: string, images: readonly DeckImage[] = []): SlideContent {
  const { tokens, hasLargeTable } = parseMarkdown(source);
  const context: Context = { images, issues: [] };
  if (hasLargeTable) context.issues.push({ issue: 'large-table', target: String(CELLS_MAX) });
  const tree = toTree(tokens);
  const toBlock = (branch: Branch) =>
    isFigure(branch) ? (
      <div class="own-figure">{branch.children.filter(isImage).map((one) => toImage(one, context))}</div>
    ) : (
      toElement(branch, context)
    );
  const isSplit = tree.some(({ token }) => ['ul', 'ol', 'table', 'code'].includes(token.tag));
  return {
    blocks: tree.filter((branch) => !isSplit || !isFigure(branch)).map(toBlock),
    aside: isSplit ? tree.filter(isFigure).map(toBlock) : [],
    issues: context.issues,
  };
}
