import type { AstroGlobal } from 'astro';
import { toLang } from '#i18n/language.ts';
import type { PlayerProps } from '#widgets/ui/live-figure/LiveFigure.tsx';
import { withoutSlides } from '../../build/strip-slides.ts';
import { HA_TIMEOUTS } from '../worked/failover-plan.ts';

/** The arguments of a figure's tag. */
export interface FigureProps {
  view: string;
  /** On a slide: draws only the picture of this state, counted from 1. */
  state?: number;
  /** In a guide: draws only the picture of this state, counted from 1. The slot is then its caption. */
  still?: number;
  /** Names the link to the widget in the slot. With `false`, only an address that points at the widget opens it. */
  more?: string | false;
}

type Page = Pick<AstroGlobal<Pick<FigureProps, 'view' | 'state' | 'still'>>, 'props' | 'locals'>;

/** What a figure's island needs from its page. */
export function playerProps({ props, locals }: Page): PlayerProps {
  return { view: props.view, lang: toLang(locals.starlightRoute.entryMeta.lang), timeouts: HA_TIMEOUTS };
}

/** A figure that follows more text than this, besides the lesson's heading and goals, is not on the first screen, and loads while the reader scrolls. */
const FIRST_SCREEN_CHARACTERS = 710;
/** The tag of a figure that can be operated, such as `<QuorumFigure view="majority">`. */
const LIVE_FIGURE = /<(\w+Figure) view="([\w-]+)"(?![^>]* still=)/;

/** Whether this use of the tag is its page's first figure, with little text before it. */
export function isOnFirstScreen({ props, locals }: Page, tag: string): boolean {
  const source = withoutSlides(locals.starlightRoute.entry.body ?? '');
  const first = LIVE_FIGURE.exec(source);
  if (first?.[1] !== tag || first[2] !== props.view || (props.still ?? props.state) !== undefined)
    return false;
  return source.slice(0, first.index).replace(/<[^>]*>|\]\(.*?\)/g, '').length <= FIRST_SCREEN_CHARACTERS;
}
