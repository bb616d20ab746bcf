/**
 * Applies one timeline of faults to a single node, a ZFS dual node and a Ceph cluster, and compares the downtime and
 * data loss that a client sees.
 */
import { architectures } from '#course/three-architectures/architectures.ts';
import { type FaultPreset, masterLocations, presetNames } from '#course/three-architectures/timeline.ts';
import {
  Button,
  Choice,
  ClickerSteps,
  Disclosure,
  JobBar,
  LinkedFrame,
  Select,
  useLang,
  withErrorBoundary,
} from '../../../authoring.ts';
import { usePlacedBet } from '../../../study/bet/usePlacedBet.ts';
import './three-architectures.css';
import { Steps } from '../../../workbench/timeline/Steps.tsx';
import { FaultList } from './FaultList.tsx';
import { Lanes } from './Lanes.tsx';
import { ResultTable } from './ResultTable.tsx';
import type { ComparisonResult } from './result.ts';
import { NO_FAULT, presetOf, presetSettings } from './settings.ts';
import { summaryText } from './summary.ts';
import { comparisonTexts } from './texts.ts';
import { type ShownResults, useComparison } from './useComparison.ts';

interface Props {
  readonly id?: string;
  /** The result of preset F3 (a power cut), simulated at build time. */
  readonly initial: ComparisonResult;
}

/** The fault presets that a presenter's clicker steps through, in the order of the slide's speaker notes. */
const PRESENTATION_PRESETS = ['F3', 'F9', 'F8'] as const;

const ANSWERS = ['dual-node', 'ceph', 'same'] as const;

/** The minimum difference in downtime at which one cluster counts as faster. */
const LEAD_S = 60;

/**
 * Answers the prediction question: does the two-node ZFS cluster or the Ceph cluster recover at least a minute
 * sooner? Undefined until both have been simulated with a plain power cut (preset F3 or F4).
 */
export function fasterToRecover(preset: FaultPreset | undefined, { 'dual-node': dual, ceph }: ShownResults) {
  if ((preset !== 'F3' && preset !== 'F4') || !dual || !ceph) return undefined;
  if (Math.abs(dual.downtimeS - ceph.downtimeS) < LEAD_S) return 'same';
  return dual.downtimeS < ceph.downtimeS ? 'dual-node' : 'ceph';
}

/** A collapsible list of events for each architecture. */
function StepLists({ results }: { readonly results: ShownResults }) {
  const text = comparisonTexts(useLang());
  return (
    <>
      {architectures.map((each) => {
        const steps = results[each]?.steps ?? [];
        if (steps.length === 0) return null;
        return (
          <details key={each} class="arena-steps">
            <summary>{text('steps', { architecture: text(`architecture.${each}`) })}</summary>
            <Steps steps={steps} startMs={0} />
          </details>
        );
      })}
    </>
  );
}

function ThreeArchitectures({ id = 'arena', initial }: Props) {
  const lang = useLang();
  const text = comparisonTexts(lang);
  const { linked, timeline, job, play, results, isInitial } = useComparison(id, initial);
  const { settings, change, field } = linked;
  const preset = presetOf(settings);
  const learnerEstimate = usePlacedBet();
  const isPowerCutPreset = preset === 'F3' || preset === 'F4';
  const isHealthy = timeline.faults.length === 0;
  const isDone = isInitial || job.phase === 'done';
  return (
    <LinkedFrame
      linked={linked}
      text={text}
      isCompact
      guess={{
        options: Object.fromEntries(ANSWERS.map((answer) => [answer, text(`guess.${answer}`)])),
        outcome: fasterToRecover(preset, results),
      }}
      stageClass="widget-stack widget-fills-slide arena"
      details={
        <Disclosure title={text('edit')}>
          <FaultList {...field('faults')} />
          <Choice
            {...field('master')}
            legend={text('master')}
            options={masterLocations.map((value) => ({ value, label: text(`master.${value}`) }))}
          />
          <StepLists results={results} />
        </Disclosure>
      }
      summary={
        isDone
          ? summaryText(lang, results)
          : text(`happened.${job.phase === 'idle' && !isHealthy ? 'running' : job.phase}`)
      }
    >
      <div class="arena-choice">
        <Button isPrimary onClick={() => change(presetSettings('F3'))}>
          {text('cutPower')}
        </Button>
        <Select
          id={`${id}-preset`}
          label={text('preset')}
          value={preset ?? (isHealthy ? 'none' : 'own')}
          options={(
            ['none', ...presetNames, ...(preset || isHealthy ? [] : (['own'] as const))] as const
          ).map((value) => ({ value, label: text(`preset.${value}`) }))}
          onChange={(name) => name !== 'own' && change(name === 'none' ? NO_FAULT : presetSettings(name))}
        />
        <ClickerSteps
          values={PRESENTATION_PRESETS}
          current={preset}
          onChange={(name) => change(presetSettings(name))}
        />
        <JobBar
          phase={isInitial ? 'idle' : job.phase}
          progress={job.parts.length / architectures.length}
          label={text('progress', { done: job.parts.length, all: architectures.length })}
          buttonLabels={{ cancel: text('cancel'), again: text('again') }}
          cancel={job.cancel}
          run={play}
        />
      </div>
      <Lanes timeline={timeline} results={results} />
      <ResultTable
        results={results}
        absent={
          isHealthy ? 'healthy' : job.phase === 'idle' || job.phase === 'running' ? 'waiting' : 'missing'
        }
        bet={isPowerCutPreset ? learnerEstimate : undefined}
      />
      {job.phase === 'broken' && <p>{text('happened.broken')}</p>}
    </LinkedFrame>
  );
}

export default withErrorBoundary(ThreeArchitectures);
