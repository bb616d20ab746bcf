import de from '#content/i18n/shared-blocks.de.json' with { type: 'json' };
import en from '#content/i18n/shared-blocks.en.json' with { type: 'json' };
import {
  type BlockPool,
  countBlocks,
  POSITIONS,
  SNAPSHOTS_MAX,
} from '#course/models/storage/shared-blocks.ts';
import { type Lang, textsFor } from '../../../authoring.ts';

export const sharedBlockTexts = (lang: Lang) => textsFor(lang, { de, en });
export type SharedBlockTexts = ReturnType<typeof sharedBlockTexts>;

export function describePool(text: SharedBlockTexts, { event, growth, snapshots }: BlockPool): string {
  const values = {
    newest: snapshots.at(-1)?.number ?? 0,
    oldest: snapshots[0]?.number ?? 0,
    freed: Math.abs(growth),
    max: SNAPSHOTS_MAX,
  };
  if (event.kind === 'written' && event.wasEmpty) return text('say.written.added');
  if (event.kind === 'written') return text(growth > 0 ? 'say.written.kept' : 'say.written.freed');
  if (event.kind !== 'sent') return text(`say.${event.kind}`, values);
  const { base, blocks } = event;
  const sent = { ...values, size: countBlocks(blocks), base: base?.number ?? 0, txg: base?.txg ?? 0 };
  const names = POSITIONS.filter((_, at) => blocks[at]).join(', ') || text('none');
  return text(base ? 'say.sent.incremental' : 'say.sent.full', { ...sent, names });
}
