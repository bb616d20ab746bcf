/** Each link preview as an HTML page, from which `draw.ts` takes the picture. */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { FunctionComponent, VNode } from 'preact';
import { render } from 'preact-render-to-string';
import { LANGUAGES, type Lang } from '#i18n/language.ts';
import { navigationTexts } from '#site/navigation/texts.ts';
import { type Preview, previewPath, previewTexts } from '#site/page/link-preview.ts';
import { Picture } from '#widgets/ui/drawings/cast/Picture.tsx';
import { LangContext } from '#widgets/ui/frame/lang.ts';
import { readPage } from '../../content/lesson-page.ts';
import { Audience, CutCable, DualNode, Failover, Puzzle, Report } from './cluster-drawings.tsx';
import { FIGURE_PREVIEWS, type FigurePreview, figureDrawing } from './figure-drawings.tsx';
import { Architectures, Downtimes, Expansion, Layouts } from './tool-drawings.tsx';

export interface PreviewPage {
  /** The picture's path below `public/`. */
  readonly path: string;
  readonly html: string;
  /** Changes whenever the picture would. */
  readonly fingerprint: string;
}

const read = (path: string): string =>
  readFileSync(new URL(`../../../${path}`, import.meta.url), 'utf8').replaceAll('\r', '');

/** The calculators' German names are too long for one line. */
const hyphenated = (title: string): string => title.replace('rechner', '\u00adrechner');

type DrawnPreview = Exclude<Preview, FigurePreview>;

interface Content {
  readonly preview: Preview;
  readonly title: string;
  readonly line: string;
  readonly drawing: VNode;
}

function drawingsOf(lang: Lang): Record<DrawnPreview, readonly [string, FunctionComponent]> {
  const text = previewTexts(lang);
  const name = navigationTexts(lang);
  return {
    home: [text('home.title'), CutCable],
    course: [text('course.title'), DualNode],
    demo: [text('demo.title'), Failover],
    practice: [text('practice.title'), Puzzle],
    webinar: [text('webinar.title'), Audience],
    'my-cluster': [name('myCluster'), Report],
    planner: [name('planner'), Architectures],
    calculator: [name('calculator'), Downtimes],
    capacity: [name('pools.capacity'), Layouts],
    expansion: [name('pools.expand'), Expansion],
  };
}

function contentsOf(lang: Lang): readonly Content[] {
  const text = previewTexts(lang);
  const drawings = drawingsOf(lang);
  const drawn = (Object.keys(drawings) as DrawnPreview[]).map((preview) => {
    const [title, Drawing] = drawings[preview];
    const drawing = (
      <Picture width={320} height={320}>
        <Drawing />
      </Picture>
    );
    return { preview, title, line: text(`${preview}.line`), drawing };
  });
  const fromFigures = (Object.keys(FIGURE_PREVIEWS) as FigurePreview[]).map((preview) => ({
    preview,
    title: preview === 'tour' ? text('tour.title') : String(readPage(lang, preview).frontMatter.title),
    ...figureDrawing(preview, lang),
  }));
  return [...drawn, ...fromFigures];
}

/** The dark colours for the text and the light ones for the drawing. Other tokens do not make a picture stale. */
function colours(): string {
  const [dark = '', light = ''] = read('src/site/styles/tokens.css').split(':root[data-theme="light"]');
  const of = (css: string) => css.match(/--[\w-]+: #\w+;/g)?.join('');
  return `:root,main{${of(dark)}}:root{${of(light)}}`;
}

export function previewPages(): readonly PreviewPage[] {
  const sheets = [
    'src/widgets/ui/drawings/tones.css',
    'src/widgets/ui/drawings/cast/cast.css',
    'tools/diagrams/previews/preview.css',
  ];
  const styles = colours() + sheets.map(read).join('');
  const logo = read('public/favicon.svg');
  return LANGUAGES.flatMap((lang) => {
    const text = previewTexts(lang);
    return contentsOf(lang).map(({ preview, title, line, drawing }) => {
      const words = render(
        <>
          <hgroup class={preview in FIGURE_PREVIEWS ? 'long' : undefined}>
            <h1>{hyphenated(title)}</h1>
            <p>{line}</p>
          </hgroup>
          <footer>{text('unofficial')}</footer>
        </>,
      );
      const picture = render(<LangContext.Provider value={lang}>{drawing}</LangContext.Provider>);
      const html = `<!doctype html><html lang="${lang}"><style>${styles}</style><main><header>${logo}Quorate</header>${words}</main>${picture}`;
      const fingerprint = createHash('sha256').update(html).digest('hex').slice(0, 12);
      return { path: previewPath(preview, lang), html, fingerprint };
    });
  });
}
