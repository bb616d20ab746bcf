import type { AstroGlobal } from 'astro';
import { toLang } from '../../../i18n/language.ts';
import type { PlayerProps } from '../../../widgets/ui/live-figure/LiveFigure.tsx';
import { HA_TIMEOUTS } from '../worked/failover-plan.ts';

/** What a figure's island needs from its page. */
export function playerProps({
  props,
  locals,
}: Pick<AstroGlobal<{ view: string }>, 'props' | 'locals'>): PlayerProps {
  return { view: props.view, lang: toLang(locals.starlightRoute.entryMeta.lang), timeouts: HA_TIMEOUTS };
}
