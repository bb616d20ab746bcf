/** Shows whether `zpool remove` would succeed for a vdev or a disk and, if not, why. */
import { useMemo } from 'preact/hooks';
import { versions } from '../../../../course/models/pool-design/design.ts';
import { removalAdapter } from '../../../../course/models/remove-check/adapter.ts';
import { limits, presets, type RemovePreset, troubles } from '../../../../course/models/remove-check/case.ts';
import { removeView } from '../../../../course/models/remove-check/model.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { Presets } from '../../../ui/controls/Presets.tsx';
import { Select } from '../../../ui/controls/Select.tsx';
import { Slider } from '../../../ui/controls/Slider.tsx';
import { Verdict } from '../../../ui/drawings/Verdict.tsx';
import { Disclosure } from '../../../ui/frame/Disclosure.tsx';
import { withErrorBoundary } from '../../../ui/frame/ErrorBoundary.tsx';
import { LinkedFrame } from '../../../ui/frame/LinkedFrame.tsx';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { terminalLink } from '../../../workbench/scene/zfs-sandbox-link.ts';
import { usePoolHandover } from '../pool-setup/usePoolHandover.ts';
import { refusalText } from '../vdev-builder/refusal-text.ts';
import { CasePool } from './CasePool.tsx';
import { CaseRows } from './CaseRows.tsx';
import { LIMIT_OPTIONS, limitOutcome, QUESTION_CASE } from './guess.ts';
import { removalSandboxStart } from './terminal-start.ts';
import './remove-check.css';
import { removeCodec } from './settings.ts';
import { removeTexts } from './texts.ts';
import { VerdictBox } from './VerdictBox.tsx';
import { summaryText } from './verdict-text.ts';

interface RemoveCheckProps {
  readonly lang: Lang;
  readonly preset?: RemovePreset;
  readonly id?: string;
}

function RemoveCheck({ lang, preset = 'mirrors', id = 'remove-check' }: RemoveCheckProps) {
  const text = removeTexts(lang);
  const codec = removeCodec(id, presets[preset]);
  const hasPredictionQuestion = codec.initial === QUESTION_CASE;
  const linked = useLinkedSettings(hasPredictionQuestion ? { ...codec, opening: QUESTION_CASE } : codec);
  const { settings, update, field } = linked;
  const { notice } = usePoolHandover(lang, linked, removalAdapter);
  const view = useMemo(() => removeView(settings), [settings]);
  const outcome = useMemo(() => limitOutcome(settings), [settings.used]);
  const options = LIMIT_OPTIONS.map((used) => [used, text('guess', { used })]);
  return (
    <LinkedFrame
      lang={lang}
      linked={linked}
      text={text}
      question={text(hasPredictionQuestion ? 'question' : 'questionOpen')}
      {...(hasPredictionQuestion && { guess: { options: Object.fromEntries(options), outcome } })}
      isCompact
      notice={notice}
      more={
        <>
          <Presets
            lang={lang}
            linked={linked}
            presets={presets}
            label={(name) => text(`preset.${name}`)}
            legend={text('presets')}
          />
          <div class="field-grid rc-controls">
            <Select {...field('version')} label={text('version')} options={versions} />
            <Select
              {...field('trouble')}
              label={text('trouble')}
              options={troubles.map((value) => ({ value, label: text(`trouble.${value}`) }))}
            />
          </div>
          <Disclosure title={text('edit')}>
            <CaseRows lang={lang} {...field('rows')} />
          </Disclosure>
        </>
      }
      summary={summaryText(lang, view)}
      terminal={
        view.kind === 'pool' ? { ...terminalLink(lang, removalSandboxStart(settings)), lines: [] } : undefined
      }
    >
      <div class="rc-pool">
        <div class="rc-usage">
          <Slider
            {...field('used')}
            label={text('used')}
            range={{ min: 0, max: limits.used }}
            valueText={text('percent', { used: settings.used })}
          />
        </div>
        {view.kind === 'pool' ? (
          <>
            <CasePool
              lang={lang}
              vdevs={view.vdevs}
              chosen={view.chosen}
              used={settings.used}
              onChoose={(chosen) => update({ chosen })}
            />
            <VerdictBox lang={lang} name={view.chosen} verdict={view.verdict} />
          </>
        ) : (
          <Verdict tone="failed">
            {summaryText(lang, view)}{' '}
            {view.kind === 'unclear' && view.refusals.map((refusal) => refusalText(lang, refusal)).join(' ')}
          </Verdict>
        )}
      </div>
    </LinkedFrame>
  );
}

export default withErrorBoundary(RemoveCheck);
