/** One row of faults comes upon a single node, a ZFS dual node and a Ceph cluster; a client counts what it costs. */
import { architectures } from '../../../../course/worlds/architectures.ts';
import { masterSeats, presetNames } from '../../../../course/worlds/timeline.ts';
import { usePlacedWager } from '../../../study/bet/usePlacedWager.ts';
import { Choice } from '../../../ui/controls/Choice.tsx';
import { Select } from '../../../ui/controls/Select.tsx';
import { guarded } from '../../../ui/frame/ErrorBoundary.tsx';
import { Fold } from '../../../ui/frame/Fold.tsx';
import { LinkedFrame } from '../../../ui/frame/LinkedFrame.tsx';
import type { Lang } from '../../../ui/frame/texts.ts';
import { JobBar } from '../../../ui/job/JobBar.tsx';
import './arena.css';
import { FaultList } from './FaultList.tsx';
import { happened } from './happened.ts';
import { Lanes } from './Lanes.tsx';
import { ResultTable } from './ResultTable.tsx';
import type { ArenaResult } from './result.ts';
import { StepLists } from './StepLists.tsx';
import { presetOf, presetSettings } from './settings.ts';
import { arenaTexts } from './texts.ts';
import { useArena } from './useArena.ts';

interface ArenaProps {
  readonly lang: Lang;
  readonly id?: string;
  /** What F3 leads to, played while the page was built. */
  readonly initial: ArenaResult;
}

function Arena({ lang, id = 'arena', initial }: ArenaProps) {
  const text = arenaTexts(lang);
  const { linked, timeline, job, play, results, isInitial } = useArena(id, lang, initial);
  const { settings, change, field } = linked;
  const preset = presetOf(settings);
  const wager = usePlacedWager();
  const isWagered = preset === 'F3' || preset === 'F4';
  const isDone = isInitial || job.phase === 'done';
  return (
    <LinkedFrame
      lang={lang}
      linked={linked}
      text={text}
      isCompact
      stageClass="widget-stack arena"
      details={
        <Fold title={text('edit')}>
          <FaultList lang={lang} {...field('faults')} />
          <Choice
            {...field('master')}
            legend={text('master')}
            options={masterSeats.map((value) => ({ value, label: text(`master.${value}`) }))}
          />
          <StepLists lang={lang} results={results} />
        </Fold>
      }
      happened={isDone ? happened(lang, results) : text(`happened.${job.phase}`)}
    >
      <Select
        id={`${id}-preset`}
        label={text('preset')}
        value={preset ?? 'own'}
        options={[
          ...presetNames.map((value) => ({ value, label: text(`preset.${value}`) })),
          ...(preset ? [] : [{ value: 'own' as const, label: text('preset.own') }]),
        ]}
        onChange={(name) => name !== 'own' && change(presetSettings(name))}
      />
      <Lanes lang={lang} timeline={timeline} results={results} />
      <ResultTable
        lang={lang}
        results={results}
        isRunning={job.phase === 'running'}
        wager={isWagered ? wager : undefined}
      />
      {job.phase === 'broken' && <p>{text('happened.broken')}</p>}
      {timeline.faults.length === 0 && <p>{text('empty')}</p>}
      <JobBar
        phase={isInitial ? 'idle' : job.phase}
        progress={job.parts.length / architectures.length}
        label={text('progress', { done: job.parts.length, all: architectures.length })}
        words={{ cancel: text('cancel'), again: text('again') }}
        cancel={job.cancel}
        run={play}
      />
    </LinkedFrame>
  );
}

export default guarded(Arena);
