/** Opens the pool tool on given settings, without a browser. */
import { h } from 'preact';
import { render } from 'preact-render-to-string';
import type { Game } from '../../../../../../src/course/models/expansion/game.ts';
import { EXAMPLE } from '../../../../../../src/course/models/expansion/own-pool.ts';
import type { Lang } from '../../../../../../src/i18n/language.ts';
import { Details } from '../../../../../../src/widgets/explorables/zfs/pool-tool/Details.tsx';
import { EXTRAS } from '../../../../../../src/widgets/explorables/zfs/pool-tool/extras.ts';
import {
  type Feedback,
  feedbackOf,
} from '../../../../../../src/widgets/explorables/zfs/pool-tool/feedback.ts';
import type { GameView } from '../../../../../../src/widgets/explorables/zfs/pool-tool/game-view.ts';
import {
  type Settings,
  toolCodec,
} from '../../../../../../src/widgets/explorables/zfs/pool-tool/settings.ts';
import { type Tool, useTool } from '../../../../../../src/widgets/explorables/zfs/pool-tool/useTool.ts';

/** The codec of `<ExpansionGame>`. */
export const gameCodec = (id: string, level: Game['level']) =>
  toolCodec(id, { level, setup: EXAMPLE, version: '2.4', moves: [] });

export function toolOf(lang: Lang, settings: Settings): Tool {
  let tool: Tool;
  const Probe = () => {
    tool = useTool(lang, toolCodec('tool', settings), EXTRAS);
    return null;
  };
  render(h(Probe, {}));
  return tool;
}

/** The parts of a tool that its texts need, while the reader works in the picture and no question is open. */
const showing = (lang: Lang, scene: GameView) =>
  ({ lang, scene, ways: [], linked: { settings: {} }, named: String }) as Tool;

export const feedbackOn = (lang: Lang, scene: GameView): Feedback => feedbackOf(showing(lang, scene));

export const detailsOn = (lang: Lang, scene: GameView): string =>
  render(h(Details, { tool: showing(lang, scene) }));
