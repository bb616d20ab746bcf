/** Opens the pool tool on given settings, without a browser. */

import { h } from 'preact';
import type { Game } from '#course/models/expand-pool/game.ts';
import { EXAMPLE } from '#course/models/expand-pool/own-pool.ts';
import type { Lang } from '#i18n/language.ts';
import { Details } from '#widgets/explorables/zfs/expand-pool/Details.tsx';
import { EXTRAS } from '#widgets/explorables/zfs/expand-pool/extras.ts';
import { feedbackOf } from '#widgets/explorables/zfs/expand-pool/feedback.ts';
import type { GameView } from '#widgets/explorables/zfs/expand-pool/game-view.ts';
import { type Settings, toolCodec } from '#widgets/explorables/zfs/expand-pool/settings.ts';
import type { Feedback, Tool } from '#widgets/explorables/zfs/expand-pool/tool.ts';
import { useTool } from '#widgets/explorables/zfs/expand-pool/useTool.ts';
import { htmlIn } from '../../../../support/language.ts';

/** The codec of `<ExpansionGame>`. */
export const gameCodec = (id: string, level: Game['level']) =>
  toolCodec(id, { level, setup: EXAMPLE, version: '2.4', moves: [] });

export function toolOf(lang: Lang, settings: Settings): Tool {
  let tool: Tool;
  const Probe = () => {
    tool = useTool(toolCodec('tool', settings), EXTRAS);
    return null;
  };
  htmlIn(lang, h(Probe, {}));
  return tool;
}

/** The parts of a tool that its texts need, while the reader works in the picture and no question is open. */
const showing = (lang: Lang, view: GameView) =>
  ({ lang, view, options: [], linked: { settings: {} }, named: String }) as Tool;

export const feedbackOn = (lang: Lang, view: GameView): Feedback => feedbackOf(showing(lang, view));

export const detailsOn = (lang: Lang, view: GameView): string =>
  htmlIn(lang, h(Details, { tool: showing(lang, view) }));
