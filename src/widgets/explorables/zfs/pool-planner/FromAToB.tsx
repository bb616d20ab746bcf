/** Von A nach B: the shortest list of commands from one pool to another, or why there is none. */
import { useMemo } from 'preact/hooks';
import { versions } from '../../../../course/models/pool-design/design.ts';
import { Presets } from '../../../ui/controls/Presets.tsx';
import { Select } from '../../../ui/controls/Select.tsx';
import { WholeNumberField } from '../../../ui/controls/WholeNumberField.tsx';
import { guarded } from '../../../ui/frame/ErrorBoundary.tsx';
import { Fold } from '../../../ui/frame/Fold.tsx';
import { LinkedFrame } from '../../../ui/frame/LinkedFrame.tsx';
import type { Lang } from '../../../ui/frame/texts.ts';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { terminalLink } from '../../../workbench/terminal/bench-link.ts';
import { Answer } from './Answer.tsx';
import { happened } from './answer-text.ts';
import { journeyStart } from './terminal-start.ts';
import './from-a-to-b.css';
import {
  type Journey,
  limits,
  type PuzzleName,
  puzzleNames,
  puzzles,
} from '../../../../course/models/pool-planner/journey.ts';
import { Pools } from './Pools.tsx';
import { DiskRows, VdevRows } from './RowsEditor.tsx';
import { journeyCodec } from './settings.ts';
import { journeyTexts } from './texts.ts';
import { useJourneyView } from './useJourneyView.ts';

interface FromAToBProps {
  readonly lang: Lang;
  readonly puzzle?: PuzzleName;
  readonly id?: string;
}

const oneMirror = { kind: 'mirror', count: 2, disk: 'hdd4' } as const;

function FromAToB({ lang, puzzle = 'expand', id = 'from-a-to-b' }: FromAToBProps) {
  const text = journeyTexts(lang);
  const codec = useMemo(() => journeyCodec(id, puzzles[puzzle]), [id, puzzle]);
  const linked = useLinkedSettings(codec);
  const { settings: journey, change } = linked;
  const view = useJourneyView(journey);
  const set = (part: Partial<Journey>) => change({ ...journey, ...part });
  const problems = view?.kind === 'unclear' ? view.problems : [];
  return (
    <LinkedFrame
      lang={lang}
      linked={linked}
      text={text}
      isCompact
      presets={
        <Presets
          legend={text('puzzles')}
          names={puzzleNames}
          label={(name) => text(`puzzle.${name}`)}
          load={(name) => change(puzzles[name])}
        />
      }
      stageClass="ab"
      headline={<Pools lang={lang} journey={journey} problems={problems} />}
      stage={
        view?.kind === 'answer' ? (
          <div class="ab-answer">
            <Answer lang={lang} answer={view.answer} />
          </div>
        ) : (
          <p class="ab-unclear">
            {view?.isTooLarge
              ? text('tooLarge', { limit: limits.disks })
              : text(view ? 'happened.unclear' : 'searching')}
          </p>
        )
      }
      controls={
        <div class="ab-controls">
          <div class="ab-row">
            <Select
              id={`${id}-version`}
              label={text('version')}
              options={versions.map((value) => ({ value, label: value }))}
              value={journey.version}
              onChange={(version) => set({ version })}
            />
            <WholeNumberField
              lang={lang}
              id={`${id}-used`}
              label={text('used')}
              unit="%"
              value={journey.used}
              minimum={0}
              maximum={limits.used}
              onChange={(used) => set({ used })}
            />
          </div>{' '}
          <Fold title={text('edit')}>
            <div class="ab-editors">
              {' '}
              <VdevRows
                lang={lang}
                id={`${id}-start`}
                legend="start"
                rows={journey.start}
                added={oneMirror}
                change={(start) => set({ start })}
              />
              <DiskRows
                lang={lang}
                id={`${id}-free`}
                legend="free"
                rows={journey.free}
                added={oneMirror}
                change={(free) => set({ free })}
              />
              <VdevRows
                lang={lang}
                id={`${id}-wanted`}
                legend="wanted"
                rows={journey.wanted}
                added={oneMirror}
                change={(wanted) => set({ wanted })}
              />
            </div>
          </Fold>
        </div>
      }
      happened={view ? happened(lang, journey, view) : text('searching')}
      terminal={view?.kind === 'answer' ? terminalLink(lang, journeyStart(journey)) : undefined}
    />
  );
}

export default guarded(FromAToB);
