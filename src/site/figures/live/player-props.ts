import type { AstroGlobal } from 'astro';
import { toLang } from '../../../i18n/language.ts';
import type { PlayerProps } from '../../../widgets/ui/live-figure/LiveFigure.tsx';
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

/** What a figure's island needs from its page. */
export function playerProps({
  props,
  locals,
}: Pick<AstroGlobal<{ view: string }>, 'props' | 'locals'>): PlayerProps {
  return { view: props.view, lang: toLang(locals.starlightRoute.entryMeta.lang), timeouts: HA_TIMEOUTS };
}
