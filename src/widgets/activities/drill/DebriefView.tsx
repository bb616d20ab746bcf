/** The debrief of a closed ticket: result, cost, cause, clues, fix and the lesson to reread. */
import { CircleCheck, CircleX, TriangleAlert } from 'lucide-preact';
import { useEffect, useMemo, useRef } from 'preact/hooks';
import type { BothLanguages } from '../../../course/demo/screenplay.ts';
import type { DrillCase } from '../../../course/drill/case-number.ts';
import type { Debrief } from '../../../course/drill/debrief.ts';
import type { Incident } from '../../../course/drill/incident.ts';
import { fill, scriptLines } from '../../../course/drill/names.ts';
import { spanText } from '../../../simulator/story/span-text.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { Figures } from '../../ui/readouts/Figures.tsx';
import { recordStore } from '../../ui/record/store.ts';
import { Words } from '../../ui/text/Words.tsx';
import type { Attempt } from './attempt.ts';
import { casePath, drawCase } from './cases.ts';
import { drillTexts } from './texts.ts';

/** By lesson id. */
export type LessonLinks = Readonly<Record<string, { readonly href: string; readonly label: string }>>;

interface Props {
  readonly lang: Lang;
  readonly drillCase: DrillCase;
  readonly incident: Incident;
  readonly attempt: Attempt;
  readonly debrief: Debrief;
  readonly lessons: LessonLinks;
}

const ICONS = { solved: CircleCheck, harmed: TriangleAlert, unsolved: CircleX };

function resultOf({ isRestored, harms }: Debrief): keyof typeof ICONS {
  if (!isRestored) return 'unsolved';
  return harms.length > 0 ? 'harmed' : 'solved';
}

function Outcome({ lang, debrief, attempt }: Pick<Props, 'lang' | 'debrief' | 'attempt'>) {
  const text = drillTexts(lang);
  const { elapsedMs, downtimeMs, lostMs } = debrief;
  const span = (ms: number) => (ms === 0 ? text('none') : spanText(ms, lang));
  const figures = [
    [text('elapsed'), spanText(elapsedMs, lang)],
    [text('downtime'), downtimeMs === 0 ? text('noDowntime') : span(downtimeMs)],
    [text('lost'), lostMs === 'all' ? text('wholeDisk') : span(lostMs)],
    [text('hintsUsed'), String(attempt.hints.value)],
  ] as const;
  return <Figures class="drill-figures" figures={figures} />;
}

/** A script line as the learner would carry it out. Waits are left out. */
function solutionStep(line: string, lang: Lang): string[] {
  if (!line.startsWith('@')) return [`\`${line}\``];
  const [, , job, host = '', name = ''] = line.split(' ');
  const isJob = job === 'power-on' || job === 'plug' || job === 'plug-disk';
  return isJob ? [`${host} ${name}`.trim().concat(': ', drillTexts(lang)(`job.${job}`))] : [];
}

export function DebriefView({ lang, drillCase, incident, attempt, debrief, lessons }: Props) {
  const text = drillTexts(lang);
  const { drill, names } = incident;
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => heading.current?.focus({ preventScroll: true }), []);
  const next = useMemo(() => drawCase(recordStore.record, drillCase.ticket.drills), [debrief]);
  const words = (both: BothLanguages) => <Words text={fill(both[lang], names)} />;
  const result = resultOf(debrief);
  const Icon = ICONS[result];
  const lesson = lessons[drill.lesson];
  return (
    <div class="drill drill-debrief">
      <div class="drill-text">
        <p class="drill-label">{drillCase.ticket.title[lang]}</p>
        <h2 ref={heading} tabIndex={-1} data-result={result}>
          <Icon /> {text(`result.${result}`)}
        </h2>
        <Outcome {...{ lang, debrief, attempt }} />
        {debrief.harms.length > 0 ? (
          <ul class="drill-harms" aria-label={text('harm')}>
            {debrief.harms.map((harm) => (
              <li key={harm.text.en}>
                <TriangleAlert /> <span>{words(harm.text)}</span>
              </li>
            ))}
          </ul>
        ) : (
          <p class="drill-label">{text('noHarm')}</p>
        )}
        <h3>{text('cause')}</h3>
        <p>{words(drill.cause)}</p>
        <h3>{text('clues')}</h3>
        <ul class="drill-clues">
          {debrief.clues.map(({ line, output, wasSeen }) => (
            <li key={line}>
              <code>{line.split('\n')[0]}</code>
              <samp>… {output.trim()} …</samp>
              <span class="drill-label">{text(wasSeen ? 'seen' : 'unseen')}</span>
            </li>
          ))}
        </ul>
        <h3>{text('fix')}</h3>
        <p>{words(drill.fix)}</p>
        <details class="drill-notes">
          <summary>{text('steps')}</summary>
          <ol>
            {scriptLines(drill.solution, names)
              .flatMap((line) => solutionStep(line, lang))
              .map((step) => (
                <li key={step}>
                  <Words text={step} />
                </li>
              ))}
          </ol>
        </details>
        <h3>{text('trap')}</h3>
        <p>{words(drill.trap.text)}</p>
        <h3>{text('reread')}</h3>
        <p>
          <a href={lesson?.href}>{lesson?.label}</a>
        </p>
      </div>
      <div class="drill-actions">
        <a class="button button-primary" href={casePath(lang, next)}>
          {text('again')}
        </a>
        <a class="button" href={pagePath(lang, 'drills')}>
          {text('queue')}
        </a>
      </div>
    </div>
  );
}
