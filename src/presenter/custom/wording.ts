/** Replaces a built-in slide's title and bullet points with the presenter's wording, and shrinks the text to fit. */
import { showStage, stagesOf } from '../talk/reveals.ts';
import type { Wording } from './deck.ts';
import type { Fit } from './FittedBody.tsx';

const SUBTITLE = '.module-deed, .title-slide .words > p:first-child';
const POINTS = '.slide-body :is(li, .stage-caption), .slide-body > p:not([data-presenter], .slide-remark)';
/** Text inside these elements cannot be reworded: it belongs to a figure or widget, or custom decks hide it. */
const FIXED =
  'astro-island, .thumb-island, .widget, .figure, .stage-picture, .demo-titles, .slide-original, .lettered-answers';
const HEADING = '.stage-caption > b';
/** These stay when the text around them is replaced. */
const KEPT = `${HEADING}, ul, ol, svg`;

/** Font scales: the step by which text shrinks, the minimum, and the smallest that still counts as legible. */
const STEP = 0.04;
const SMALLEST = 0.3;
const LEGIBLE = 0.6;
/** The height in pixels up to which a title leaves room for the figure below it. */
const TITLE_HEIGHT = { slide: 68, cover: 170 } as const;

export interface TextPlace {
  /** The key in a slide's wording, such as `title` or `point-2`. */
  readonly key: string;
  readonly kind: 'title' | 'subtitle' | 'heading' | 'point';
  readonly number: number | undefined;
  readonly nodes: readonly ChildNode[];
}

/** The nodes that hold an element's own text. A wrapper around all of it, such as a link, is not one of them. */
function textNodesOf(element: Element): readonly ChildNode[] {
  const nodes = [...element.childNodes].filter((node) => !(node instanceof Element && node.matches(KEPT)));
  const [only, ...others] = nodes.filter((node) => node.textContent?.trim());
  return only instanceof Element && only.matches('p, a, span:not(.katex)') && others.length === 0
    ? textNodesOf(only)
    : nodes;
}

/** The texts of a slide that can be reworded, in their order. */
export function textPlacesOf(slide: Element): readonly TextPlace[] {
  const place = (kind: TextPlace['kind'], element: Element | null, number?: number) =>
    element ? [{ key: number ? `${kind}-${number}` : kind, kind, number, nodes: textNodesOf(element) }] : [];
  const points = [...slide.querySelectorAll(POINTS)].filter(
    (point) => !point.closest(`.slide-body :is(${FIXED})`),
  );
  return [
    ...place('title', slide.querySelector('h2')),
    ...place('subtitle', slide.querySelector(SUBTITLE)),
    ...points.flatMap((point, index) => [
      ...place('heading', point.querySelector(HEADING), index + 1),
      ...place('point', point, index + 1),
    ]),
  ];
}

export function originalText({ nodes }: TextPlace): string {
  const copy = document.createElement('div');
  copy.append(...nodes.map((node) => node.cloneNode(true)));
  for (const duplicate of copy.querySelectorAll('.katex-mathml')) duplicate.remove();
  for (const lineBreak of copy.querySelectorAll('br')) lineBreak.replaceWith(' ');
  return copy.textContent
    .replace(/[ \n]+/g, ' ')
    .replaceAll('\u00ad', '')
    .trim();
}

/** Lowers the size of the words in a box until they fit. Returns their scale, or 0 if they never fit. */
function shrink(box: HTMLElement, fits: () => boolean): number {
  for (let size = 1; size >= SMALLEST; size -= STEP) {
    box.style.setProperty('--words-fit', size.toFixed(2));
    if (fits()) return size;
  }
  return 0;
}

/** Measures a slide's body with each of its stages shown in turn, because the shown stage is the largest. */
function forEachStage(body: HTMLElement, measure: () => number): number[] {
  const stages = stagesOf(body);
  const current = stages.find((stage) => stage.hasAttribute('data-shown'));
  return [...stages, current].map((shown) => {
    showStage(stages, shown);
    return measure();
  });
}

function fitWords(sheet: Element): Fit {
  const title = sheet.querySelector('h2');
  const body = sheet.querySelector<HTMLElement>('.slide-body');
  if (!title || !body || !sheet.querySelector('.own-words')) return 'good';
  const titleRoom = TITLE_HEIGHT[sheet.matches('.slide-cover') ? 'cover' : 'slide'];
  const titleSize = title.querySelector('.own-words')
    ? shrink(title, () => title.offsetHeight <= titleRoom)
    : 1;
  // A figure may reach beyond the body by itself, which smaller words do not change.
  body.style.setProperty('--words-fit', '0');
  const room = Math.max(...forEachStage(body, () => body.scrollHeight)) + 1;
  const bodySize = Math.min(...forEachStage(body, () => shrink(body, () => body.scrollHeight <= room)));
  body.style.setProperty('--words-fit', Math.max(bodySize, SMALLEST).toFixed(2));
  const size = Math.min(titleSize, bodySize);
  return size === 0 ? 'cut' : size < LEGIBLE ? 'small' : 'good';
}

/** Rewords `sheet`, the element with a slide's content. A blank text leaves the original in place. */
export function reword(sheet: Element, wording: Wording): void {
  for (const { key, nodes } of textPlacesOf(sheet)) {
    const text = wording[key]?.trim();
    if (!text && key === 'title') continue;
    // Unchanged points are wrapped too, so that all shrink alike.
    const words = Object.assign(document.createElement('span'), { className: 'own-words' });
    nodes[0]?.before(words);
    words.append(...nodes);
    if (text) words.textContent = text;
  }
}

/** Fits a sheet's reworded text whenever the sheet appears, because a hidden one has no size. */
export function keepWordsFitted(sheet: Element, onFit?: (fit: Fit) => void): void {
  const observer = new ResizeObserver(() => {
    if (!sheet.isConnected) return observer.disconnect();
    const fit = fitWords(sheet);
    onFit?.(fit);
  });
  observer.observe(sheet);
}
