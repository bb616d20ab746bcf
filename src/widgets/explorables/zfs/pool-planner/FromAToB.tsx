/** The pool planner: finds the `zpool` commands that turn the current pool (A) into a target pool (B). */
import { versions } from '../../../../course/models/pool-design/design.ts';
import { plannerAdapter } from '../../../../course/models/pool-planner/adapter.ts';
import type { Lang } from '../../../../i18n/texts.ts';
import { ClickerSteps } from '../../../ui/controls/ClickerSteps.tsx';
import { Presets } from '../../../ui/controls/Presets.tsx';
import { Select } from '../../../ui/controls/Select.tsx';
import { guarded } from '../../../ui/frame/ErrorBoundary.tsx';
import { Fold } from '../../../ui/frame/Fold.tsx';
import { LinkedFrame } from '../../../ui/frame/LinkedFrame.tsx';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { terminalLink } from '../../../workbench/scene/bench-link.ts';
import { usePoolHandover } from '../pool-setup/usePoolHandover.ts';
import { Answer } from './Answer.tsx';
import { happened } from './answer-text.ts';
import { journeyStart } from './terminal-start.ts';
import './from-a-to-b.css';
import { limits, type PuzzleName, puzzles } from '../../../../course/models/pool-planner/journey.ts';
import { JourneyEditor } from './JourneyEditor.tsx';
import { Pools } from './Pools.tsx';
import { journeyCodec } from './settings.ts';
import { journeyTexts } from './texts.ts';
import { useJourneyView } from './useJourneyView.ts';

interface FromAToBProps {
  readonly lang: Lang;
  readonly puzzle?: PuzzleName;
  readonly id?: string;
}

/** OpenZFS versions without and with RAIDZ expansion. */
const VERSION_STEPS = ['2.1', '2.3'] as const;

function FromAToB({ lang, puzzle = 'expand', id = 'from-a-to-b' }: FromAToBProps) {
  const text = journeyTexts(lang);
  const linked = useLinkedSettings(journeyCodec(id, puzzles[puzzle]));
  const { settings: journey, field } = linked;
  const { notice } = usePoolHandover(lang, linked, plannerAdapter);
  const view = useJourneyView(journey);
  const problems = view?.kind === 'unclear' ? view.problems : [];
  return (
    <LinkedFrame
      lang={lang}
      linked={linked}
      text={text}
      isCompact
      presets={
        <Presets
          lang={lang}
          linked={linked}
          presets={puzzles}
          label={(name) => text(`puzzle.${name}`)}
          legend={text('puzzles')}
        />
      }
      notice={notice}
      stageClass="ab"
      details={
        <Fold title={text('edit')} note={text('usedNote', { used: journey.used })}>
          <JourneyEditor key={linked.round} lang={lang} linked={linked} />
        </Fold>
      }
      happened={view ? happened(lang, journey, view) : text('searching')}
      terminal={
        view?.kind === 'answer' ? { ...terminalLink(lang, journeyStart(journey)), lines: [] } : undefined
      }
    >
      <Pools lang={lang} journey={journey} problems={problems} />
      <div>
        <Select {...field('version')} label={text('version')} options={versions} />
        <ClickerSteps values={VERSION_STEPS} current={journey.version} onChange={field('version').onChange} />
      </div>
      {view?.kind === 'answer' ? (
        <div class="ab-answer">
          <Answer lang={lang} answer={view.answer} />
        </div>
      ) : (
        <p class="ab-unclear">
          {view?.isTooLarge
            ? text('tooLarge', { limit: limits.disks })
            : text(view ? 'happened.unclear' : 'searching')}
        </p>
      )}
    </LinkedFrame>
  );
}

export default guarded(FromAToB);
