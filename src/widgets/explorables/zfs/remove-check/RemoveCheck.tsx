/** Entfernen-Prüfer: click something in a pool and see whether it may go, and by which rule not. */
import { useMemo } from 'preact/hooks';
import { versions } from '../../../../course/models/pool-design/design.ts';
import {
  limits,
  presetNames,
  presets,
  type RemoveCase,
  type RemovePreset,
  troubles,
} from '../../../../course/models/remove-check/case.ts';
import { removeView } from '../../../../course/models/remove-check/model.ts';
import { Presets } from '../../../ui/controls/Presets.tsx';
import { Select } from '../../../ui/controls/Select.tsx';
import { WholeNumberField } from '../../../ui/controls/WholeNumberField.tsx';
import { Verdict } from '../../../ui/drawings/Verdict.tsx';
import { guarded } from '../../../ui/frame/ErrorBoundary.tsx';
import { Fold } from '../../../ui/frame/Fold.tsx';
import { LinkedFrame } from '../../../ui/frame/LinkedFrame.tsx';
import type { Lang } from '../../../ui/frame/texts.ts';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { terminalLink } from '../../../workbench/terminal/bench-link.ts';
import { refusalText } from '../vdev-builder/refusal-text.ts';
import { CaseRows } from './CaseRows.tsx';
import { PoolTree } from './PoolTree.tsx';
import { removeStart } from './terminal-start.ts';
import './remove-check.css';
import { removeCodec } from './settings.ts';
import { removeTexts } from './texts.ts';
import { VerdictBox } from './VerdictBox.tsx';
import { happened } from './verdict-text.ts';

interface RemoveCheckProps {
  readonly lang: Lang;
  readonly preset?: RemovePreset;
  readonly id?: string;
}

function RemoveCheck({ lang, preset = 'mirrors', id = 'remove-check' }: RemoveCheckProps) {
  const text = removeTexts(lang);
  const codec = useMemo(() => removeCodec(id, presets[preset]), [id, preset]);
  const linked = useLinkedSettings(codec);
  const { settings, change } = linked;
  const view = useMemo(() => removeView(settings), [settings]);
  const set = (part: Partial<RemoveCase>) => change({ ...settings, ...part });
  return (
    <LinkedFrame
      lang={lang}
      linked={linked}
      text={text}
      isCompact
      presets={
        <Presets
          legend={text('presets')}
          names={presetNames}
          label={(name) => text(`preset.${name}`)}
          load={(name) => change(presets[name])}
        />
      }
      stageClass="rc"
      stage={
        view.kind === 'pool' ? (
          <div class="rc-pool">
            <PoolTree
              lang={lang}
              vdevs={view.vdevs}
              chosen={view.chosen}
              choose={(chosen) => set({ chosen })}
            />
            <VerdictBox lang={lang} name={view.chosen} verdict={view.verdict} />
          </div>
        ) : (
          <Verdict tone="failed">
            {happened(lang, view)}{' '}
            {view.kind === 'unclear' && view.refusals.map((refusal) => refusalText(lang, refusal)).join(' ')}
          </Verdict>
        )
      }
      controls={
        <div class="field-grid rc-controls">
          <WholeNumberField
            lang={lang}
            id={`${id}-used`}
            label={text('used')}
            unit="%"
            value={settings.used}
            minimum={0}
            maximum={limits.used}
            onChange={(used) => set({ used })}
          />
          <Select
            id={`${id}-version`}
            label={text('version')}
            options={versions.map((value) => ({ value, label: value }))}
            value={settings.version}
            onChange={(version) => set({ version })}
          />
          <Select
            id={`${id}-trouble`}
            label={text('trouble')}
            value={settings.trouble}
            options={troubles.map((value) => ({ value, label: text(`trouble.${value}`) }))}
            onChange={(trouble) => set({ trouble })}
          />
        </div>
      }
      details={
        <Fold title={text('edit')}>
          <CaseRows lang={lang} id={id} rows={settings.rows} change={(rows) => set({ rows })} />
        </Fold>
      }
      happened={happened(lang, view)}
      terminal={view.kind === 'pool' ? terminalLink(lang, removeStart(settings)) : undefined}
    />
  );
}

export default guarded(RemoveCheck);
