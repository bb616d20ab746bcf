/** Rechner: availability from MTBF and MTTR, or the time that a goal needs. */
import { useMemo } from 'preact/hooks';
import { FAILOVER_SECONDS } from '../../../../course/models/cluster/failover-seconds.ts';
import { Presets } from '../../../ui/controls/Presets.tsx';
import { guarded } from '../../../ui/frame/ErrorBoundary.tsx';
import { Fold } from '../../../ui/frame/Fold.tsx';
import { LinkedFrame } from '../../../ui/frame/LinkedFrame.tsx';
import type { Lang } from '../../../ui/frame/texts.ts';
import { useLinkedSettings } from '../../../ui/frame/useLinkedSettings.ts';
import { Controls } from './Controls.tsx';
import './calculator.css';
import { calculate } from '../../../../course/models/calculator.ts';
import { happened } from './happened.ts';
import { Calculation, Headline, Results } from './Results.tsx';
import { type CalculatorPreset, calculatorCodec, calculatorPresets, presetNames } from './settings.ts';
import { calculatorTexts } from './texts.ts';

interface CalculatorProps {
  readonly lang: Lang;
  readonly preset?: CalculatorPreset;
  /** Needed only where a page has two of them. */
  readonly id?: string;
}

function Calculator({ lang, preset = 'server', id = 'calculator' }: CalculatorProps) {
  const text = calculatorTexts(lang);
  const codec = useMemo(() => calculatorCodec(id, calculatorPresets[preset]), [id, preset]);
  const linked = useLinkedSettings(codec);
  const { settings, change } = linked;
  const view = calculate(settings);
  const result = view.kind === 'result' ? { lang, settings, view } : null;
  return (
    <LinkedFrame
      lang={lang}
      linked={linked}
      text={text}
      question={text(preset === 'server' || preset === 'slow-repair' ? 'question' : `question.${preset}`, {
        seconds: FAILOVER_SECONDS.master,
      })}
      isCompact
      presets={
        <Presets
          legend={text('presets')}
          names={presetNames}
          label={(name) => text(`preset.${name}`)}
          load={(name) => change(calculatorPresets[name])}
        />
      }
      headline={result ? <Headline {...result} /> : <p>{text('impossible')}</p>}
      stage={result && <Results {...result} />}
      details={<Fold title={text('way')}>{result ? <Calculation {...result} /> : text('impossible')}</Fold>}
      controls={
        <Controls
          lang={lang}
          id={id}
          settings={settings}
          issues={view.kind === 'impossible' ? view.issues : []}
          change={change}
        />
      }
      happened={happened(lang, settings, view)}
    />
  );
}

export default guarded(Calculator);
