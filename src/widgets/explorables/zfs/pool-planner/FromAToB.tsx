/** The pool planner: finds the `zpool` commands that turn the current pool (A) into a target pool (B). */
import { diskCount } from '../../../../course/models/pool-design/rows.ts';
import { plannerAdapter } from '../../../../course/models/pool-planner/adapter.ts';
import { disksToBuy } from '../../../../course/models/pool-planner/outcome.ts';
import { limits, type PuzzleName, puzzles } from '../../../../course/models/pool-planner/plan-request.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { Presets } from '../../../ui/controls/Presets.tsx';
import { withErrorBoundary } from '../../../ui/frame/ErrorBoundary.tsx';
import { LinkedFrame } from '../../../ui/frame/LinkedFrame.tsx';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { terminalLink } from '../../../workbench/scene/zfs-sandbox-link.ts';
import { usePoolHandover } from '../pool-setup/usePoolHandover.ts';
import { Answer } from './Answer.tsx';
import { summaryText } from './answer-text.ts';
import { Headline } from './Headline.tsx';
import { PlanRequestEditor } from './PlanRequestEditor.tsx';
import { Pools } from './Pools.tsx';
import { planRequestCodec } from './settings.ts';
import { plannerSandboxStart } from './terminal-start.ts';
import { plannerTexts } from './texts.ts';
import { usePlanView } from './usePlanView.ts';
import './from-a-to-b.css';

interface FromAToBProps {
  readonly lang: Lang;
  readonly puzzle?: PuzzleName;
  readonly id?: string;
}

function FromAToB({ lang, puzzle = 'expand', id = 'from-a-to-b' }: FromAToBProps) {
  const text = plannerTexts(lang);
  const linked = useLinkedSettings(planRequestCodec(id, puzzles[puzzle]));
  const { settings: request } = linked;
  const { notice } = usePoolHandover(lang, linked, plannerAdapter);
  const view = usePlanView(request);
  const answered = view?.kind === 'answer' ? view : undefined;
  const free = [...request.free, ...(answered ? disksToBuy(answered.answer) : [])];
  const canAddMissing =
    free.length > request.free.length && diskCount([...request.start, ...free]) <= limits.disks;
  const addMissing = (): void => {
    linked.update({ free });
    // The button goes away, so the focus moves to the new row.
    requestAnimationFrame(() =>
      document
        .getElementById(`${linked.field('free').id}-${free.length}-count`)
        ?.focus({ preventScroll: true }),
    );
  };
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
      controls={<PlanRequestEditor key={linked.round} lang={lang} linked={linked} />}
      headline={<Headline lang={lang} view={view} />}
      stageClass="widget-stack ab"
      summary={view ? summaryText(lang, request, view) : text('searching')}
      terminal={answered && { ...terminalLink(lang, plannerSandboxStart(request)), lines: [] }}
    >
      {answered && (
        <>
          <Answer lang={lang} view={answered} onAddMissing={canAddMissing ? addMissing : undefined} />
          <Pools lang={lang} view={answered} />
        </>
      )}
    </LinkedFrame>
  );
}

export default withErrorBoundary(FromAToB);
