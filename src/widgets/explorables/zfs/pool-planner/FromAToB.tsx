/** The pool planner: finds the `zpool` commands that turn the current pool (A) into a target pool (B). */
import { versions } from '../../../../course/models/pool-design/design.ts';
import { plannerAdapter } from '../../../../course/models/pool-planner/adapter.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { ClickerSteps } from '../../../ui/controls/ClickerSteps.tsx';
import { Presets } from '../../../ui/controls/Presets.tsx';
import { Select } from '../../../ui/controls/Select.tsx';
import { Disclosure } from '../../../ui/frame/Disclosure.tsx';
import { withErrorBoundary } from '../../../ui/frame/ErrorBoundary.tsx';
import { LinkedFrame } from '../../../ui/frame/LinkedFrame.tsx';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { terminalLink } from '../../../workbench/scene/zfs-sandbox-link.ts';
import { usePoolHandover } from '../pool-setup/usePoolHandover.ts';
import { Answer } from './Answer.tsx';
import { summaryText } from './answer-text.ts';
import { plannerSandboxStart } from './terminal-start.ts';
import './from-a-to-b.css';
import { limits, type PuzzleName, puzzles } from '../../../../course/models/pool-planner/plan-request.ts';
import { PlanRequestEditor } from './PlanRequestEditor.tsx';
import { Pools } from './Pools.tsx';
import { planRequestCodec } from './settings.ts';
import { plannerTexts } from './texts.ts';
import { usePlanView } from './usePlanView.ts';

interface FromAToBProps {
  readonly lang: Lang;
  readonly puzzle?: PuzzleName;
  readonly id?: string;
}

/** OpenZFS versions without and with RAIDZ expansion. */
const VERSION_STEPS = ['2.1', '2.3'] as const;

function FromAToB({ lang, puzzle = 'expand', id = 'from-a-to-b' }: FromAToBProps) {
  const text = plannerTexts(lang);
  const linked = useLinkedSettings(planRequestCodec(id, puzzles[puzzle]));
  const { settings: request, field } = linked;
  const { notice } = usePoolHandover(lang, linked, plannerAdapter);
  const view = usePlanView(request);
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
        <Disclosure title={text('edit')} note={text('usedNote', { used: request.used })}>
          <PlanRequestEditor key={linked.round} lang={lang} linked={linked} />
        </Disclosure>
      }
      summary={view ? summaryText(lang, request, view) : text('searching')}
      terminal={
        view?.kind === 'answer'
          ? { ...terminalLink(lang, plannerSandboxStart(request)), lines: [] }
          : undefined
      }
    >
      <Pools lang={lang} request={request} problems={problems} />
      <div>
        <Select {...field('version')} label={text('version')} options={versions} />
        <ClickerSteps values={VERSION_STEPS} current={request.version} onChange={field('version').onChange} />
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

export default withErrorBoundary(FromAToB);
