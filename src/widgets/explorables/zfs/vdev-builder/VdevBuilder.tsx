/**
 * The vdev builder: design a pool from a rack of disks, and see its capacity, fault tolerance and expansion options.
 */
import { useMemo, useState } from 'preact/hooks';
import { builderAdapter } from '../../../../course/models/pool-design/adapter.ts';
import { unassignedSlots } from '../../../../course/models/pool-design/design.ts';
import { builderViewOf } from '../../../../course/models/pool-design/model.ts';
import { type BuilderPreset, presetDesigns } from '../../../../course/models/pool-design/presets.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { Presets } from '../../../ui/controls/Presets.tsx';
import { Disclosure } from '../../../ui/frame/Disclosure.tsx';
import { withErrorBoundary } from '../../../ui/frame/ErrorBoundary.tsx';
import { LinkedFrame } from '../../../ui/frame/LinkedFrame.tsx';
import { MoreInColumn } from '../../../ui/frame/MoreInColumn.tsx';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { terminalLink } from '../../../workbench/scene/zfs-sandbox-link.ts';
import { usePoolHandover } from '../pool-setup/usePoolHandover.ts';
import { CommandField } from './CommandField.tsx';
import { DesignBoard } from './DesignBoard.tsx';
import { FillMarks, Headline } from './Figures.tsx';
import { capacityOutcome, QUESTION_DESIGN } from './guess.ts';
import { Panels } from './Panels.tsx';
import { BlockSize, Properties } from './Properties.tsx';
import { RackEditor } from './RackEditor.tsx';
import { Refusals } from './Refusals.tsx';
import { builderCodec } from './settings.ts';
import { summaryText } from './summary.ts';
import { builderStart } from './terminal-start.ts';
import { builderTexts } from './texts.ts';
import { VdevEditor } from './VdevEditor.tsx';
import './vdev-builder.css';

interface VdevBuilderProps {
  readonly lang: Lang;
  readonly preset?: BuilderPreset;
  readonly id?: string;
}

function VdevBuilder({ lang, preset = 'six-raidz2', id = 'vdev-builder' }: VdevBuilderProps) {
  const text = builderTexts(lang);
  const codec = builderCodec(id, presetDesigns[preset]);
  const hasPredictionQuestion = codec.initial === QUESTION_DESIGN;
  const linked = useLinkedSettings(hasPredictionQuestion ? { ...codec, opening: QUESTION_DESIGN } : codec);
  const { settings: design } = linked;
  const [wantedVdev, selectVdev] = useState(0);
  const { pool, notice } = usePoolHandover(lang, linked, builderAdapter);
  const builderView = useMemo(() => builderViewOf(design), [design]);
  const selectedVdev = Math.max(0, Math.min(wantedVdev, design.vdevs.length - 1));
  const start = builderStart(design);
  const common = { lang, linked };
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
      presets={
        <Presets
          lang={lang}
          linked={linked}
          presets={presetDesigns}
          label={(name) => text(`preset.${name}`)}
          legend={text('presets')}
        />
      }
      headline={builderView.kind === 'result' ? <Headline lang={lang} view={builderView} /> : noResult}
      details={
        <Disclosure title={text('details')} note={text('detailsNote')}>
          {builderView.kind === 'result' ? (
            <Panels lang={lang} design={design} view={builderView} />
          ) : (
            noResult
          )}
        </Disclosure>
      }
      stageClass="widget-stack vb"
      controls={
        <div class="widget-stack">
          <BlockSize {...common} />
          <MoreInColumn lang={lang} linked={linked}>
            <VdevEditor {...common} selected={selectedVdev} select={selectVdev} />
            <div>
              <Disclosure
                title={text('add')}
                note={unassignedSlots(design).length === 0 ? text('rackEmpty') : ''}
              >
                <RackEditor {...common} />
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
      {builderView.kind === 'result' ? <FillMarks lang={lang} view={builderView} /> : null}
      <Refusals lang={lang} design={design} problems={builderView.problems} />
      <DesignBoard {...common} used={pool.used} editedVdev={selectedVdev} onEditVdev={selectVdev} />
    </LinkedFrame>
  );
}

export default withErrorBoundary(VdevBuilder);
