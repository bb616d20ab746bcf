/** The capacity tool: compare the layouts of some disks, and see one's capacity, fault tolerance and expansion options. */
import { useMemo } from 'preact/hooks';
import { builderAdapter } from '#course/models/capacity-calculator/adapter.ts';
import { builderViewOf } from '#course/models/capacity-calculator/model.ts';
import { type BuilderPreset, presetDesigns } from '#course/models/capacity-calculator/presets.ts';
import type { Lang } from '#i18n/language.ts';
import { Disclosure } from '../../../ui/frame/Disclosure.tsx';
import { withErrorBoundary } from '../../../ui/frame/ErrorBoundary.tsx';
import { LinkedFrame } from '../../../ui/frame/LinkedFrame.tsx';
import { MoreInColumn } from '../../../ui/frame/MoreInColumn.tsx';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { terminalLink } from '../../../workbench/scene/zfs-sandbox-link.ts';
import { usePoolHandover } from '../pool-setup/usePoolHandover.ts';
import { CommandField } from './CommandField.tsx';
import { DesignBoard } from './DesignBoard.tsx';
import { DesignRows } from './DesignRows.tsx';
import { DiskFields } from './DiskFields.tsx';
import { Comparison, Headline } from './Figures.tsx';
import { capacityOutcome, QUESTION_DESIGN } from './guess.ts';
import { LayoutTable } from './LayoutTable.tsx';
import { Panels } from './Panels.tsx';
import { Properties } from './Properties.tsx';
import { Refusals } from './Refusals.tsx';
import { builderCodec } from './settings.ts';
import { summaryText } from './summary.ts';
import { builderStart } from './terminal-start.ts';
import { builderTexts } from './texts.ts';
import './capacity-calculator.css';

interface VdevBuilderProps {
  readonly lang: Lang;
  readonly preset?: BuilderPreset;
  readonly id?: string;
  /** On its own page, the layout follows the recommendation. A lesson is about one layout, and keeps it. */
  readonly isTool?: boolean;
}

function VdevBuilder({ lang, preset = 'six-raidz2', id = 'vdev-builder', isTool = false }: VdevBuilderProps) {
  const text = builderTexts(lang);
  const codec = builderCodec(id, presetDesigns[preset]);
  const hasPredictionQuestion = codec.initial === QUESTION_DESIGN;
  const linked = useLinkedSettings(hasPredictionQuestion ? { ...codec, opening: QUESTION_DESIGN } : codec);
  const { settings: design } = linked;
  const { pool, notice } = usePoolHandover(lang, linked, builderAdapter);
  const builderView = useMemo(() => builderViewOf(design), [design]);
  const start = builderStart(design);
  const common = { lang, linked };
  const result = builderView.kind === 'result' ? { lang, view: builderView } : undefined;
  const noResult = <p>{text(builderView.kind === 'empty' ? 'emptyPool' : 'impossibleTitle')}</p>;
  const guess = {
    options: { all: text('guess.all'), most: text('guess.most'), half: text('guess.half') },
    outcome: capacityOutcome(design),
  };
  return (
    <LinkedFrame
      lang={lang}
      linked={linked}
      text={text}
      question={text(hasPredictionQuestion ? 'question' : 'questionOpen')}
      {...(hasPredictionQuestion && { guess })}
      isCompact
      notice={notice}
      presets={<DiskFields {...common} isTool={isTool} />}
      headline={result ? <Headline {...result} /> : noResult}
      details={
        <Disclosure title={text('details')} note={text('detailsNote')}>
          {result ? <Panels {...result} design={design} /> : noResult}
        </Disclosure>
      }
      stageClass="widget-stack vb"
      controls={
        <div class="widget-stack">
          <LayoutTable key={linked.round} {...common} />
          <MoreInColumn lang={lang} linked={linked}>
            <div>
              <Disclosure title={text('custom')} note={text('customNote')}>
                <DesignRows {...common} />
              </Disclosure>
              <Disclosure title={text('command')} note="zpool create">
                <CommandField {...common} />
              </Disclosure>
              <Disclosure
                title={text('settings')}
                note={text('settingsNote', {
                  ratio: design.ratio.toLocaleString(lang),
                  ashift: design.ashift,
                })}
              >
                <Properties {...common} />
              </Disclosure>
            </div>
          </MoreInColumn>
        </div>
      }
      summary={summaryText(lang, design, builderView)}
      terminal={start && { ...terminalLink(lang, start), lines: [] }}
    >
      <Refusals lang={lang} design={design} problems={builderView.problems} />
      {design.vdevs.length > 0 && (
        <DesignBoard key={linked.round} lang={lang} design={design} used={pool.used} isValid={!!result} />
      )}
      {result && <Comparison {...result} design={design} pool={pool} />}
    </LinkedFrame>
  );
}

export default withErrorBoundary(VdevBuilder);
