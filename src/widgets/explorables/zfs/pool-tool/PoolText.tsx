/** A text alternative to the expansion game's pool drawing, followed by the commands run so far. */
import type { JSX } from 'preact';
import { scriptOf } from '../../../../course/models/expansion/commands.ts';
import type { Attempt } from '../../../../course/models/expansion/game.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { ProgramOutput } from '../../../ui/drawings/Verdict.tsx';
import type { DrawnDisk, DrawnGroup } from '../pool-drawing/parts.ts';
import { diskSizeText, drawingTexts, unusedText } from '../pool-drawing/texts.ts';
import { gameTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly groups: readonly DrawnGroup[];
  readonly history: readonly Attempt[];
}

function diskText(lang: Lang, disk: DrawnDisk): string {
  const text = drawingTexts(lang);
  const { name, sizeBytes, state, sectors = [] } = disk;
  const notes = [diskSizeText(lang, sizeBytes), unusedText(lang, disk), state && text(state)].filter(Boolean);
  const labels = sectors.map(({ label, block }) => (block.isNew ? `${label} (${text('new')})` : label));
  return `${name} (${notes.join(', ')})${labels.length > 0 ? ': ' : ''}${labels.join(', ')}`;
}

export function PoolText({ lang, groups, history }: Props): JSX.Element {
  return (
    <>
      <p class="widget-note">{gameTexts(lang)('asTextHelp')}</p>
      <ul class="game-text">
        {groups
          .filter(({ disks }) => disks.length > 0)
          .map(({ name, title, note, disks }) => (
            <li key={name}>
              <b>{title}</b> {note}
              <ul>
                {disks.map((disk) => (
                  <li key={disk.name}>{diskText(lang, disk)}</li>
                ))}
              </ul>
            </li>
          ))}
      </ul>
      <ProgramOutput lines={scriptOf(history)} />
    </>
  );
}
