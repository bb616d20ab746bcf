/** The three values below the pool's picture: usable space, what may fail, and whether there is a way back. */
import { usableBytes } from '#course/models/expand-pool/capacity.ts';
import { poolSurvival, worstDisks } from '#course/models/expand-pool/failure.ts';
import { wayBack } from '#course/models/expand-pool/reversal.ts';
import type { Lang, Tone } from '../../../authoring.ts';
import { diskSizeText } from '../pool-drawing/texts.ts';
import type { GameView } from './game-view.ts';
import { toolTexts } from './texts.ts';

export interface Fact {
  readonly label: string;
  readonly value: string;
  readonly tone?: Tone;
}

function capacityFact(lang: Lang, { pool, before = pool }: GameView): Fact {
  const [earlier = '', now = ''] = [before, pool].map(({ vdevs }) => diskSizeText(lang, usableBytes(vdevs)));
  // A unit that both sizes share is written once: 7.85 → 10.9 TB.
  const start = earlier.slice(-2) === now.slice(-2) ? earlier.slice(0, -3) : earlier;
  return { label: toolTexts(lang)('capacity'), value: earlier === now ? now : `${start} → ${now}` };
}

function survivalFact(lang: Lang, { pool: { vdevs }, failed = [] }: GameView): Fact {
  const text = toolTexts(lang);
  const label = text(failed.length > 0 ? 'mayFail.next' : 'mayFail');
  const { guaranteed, best } = poolSurvival(vdevs, failed);
  if (guaranteed > 0) return { label, value: text.plural('mayFail', guaranteed), tone: 'healthy' };
  const [name = ''] = worstDisks(vdevs, 1, failed);
  const hasOneWeakDisk =
    poolSurvival(vdevs.filter(({ disks }) => disks.every((disk) => disk.name !== name))).guaranteed > 0;
  const some = hasOneWeakDisk && failed.length === 0 ? text('mayFail.not', { name }) : text('mayFail.some');
  return { label, value: best > 0 ? some : text('mayFail.none'), tone: 'failed' };
}

function reversalFact(lang: Lang, { attempts, before, position, failed }: GameView): Fact {
  const text = toolTexts(lang);
  const label = text('wayBack');
  if (!before || failed) return { label, value: '–' };
  const reversal = wayBack(attempts, position.conditions);
  if (!reversal.ok) return { label, value: text('no'), tone: 'degraded' };
  const verbs = [...new Set(reversal.moves.map(({ verb }) => verb))];
  return { label, value: text('yes', { verb: verbs.join(', ') }), tone: 'healthy' };
}

export function factsOf(lang: Lang, view: GameView): Fact[] {
  const text = toolTexts(lang);
  if (!view.lost) return [capacityFact(lang, view), survivalFact(lang, view), reversalFact(lang, view)];
  return [
    { label: text('capacity'), value: text('capacity.lost'), tone: 'failed' },
    { label: text('state'), value: text('state.lost'), tone: 'failed' },
    { label: text('wayBack'), value: text('capacity.restore') },
  ];
}
