/** The debrief of a closed ticket: verdict, cause, clues, fix and the lesson to reread. */
import { CircleCheck, CircleX } from 'lucide-preact';
import type { ComponentChildren } from 'preact';
import type { ClueResult } from '../../../course/drill/clues.ts';
import type { Incident } from '../../../course/drill/incident.ts';
import type { ScriptLine } from '../../../course/script/script.ts';
import type { Fields } from '../../ui/frame/fragment.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { Words } from '../../ui/text/Words.tsx';
import { EarlierAttempt } from './EarlierAttempt.tsx';
import { drillTexts } from './texts.ts';
import type { Closing } from './ticket-work.ts';
import { Verdict } from './Verdict.tsx';

/** By lesson id. */
export type LessonLinks = Readonly<Record<string, { readonly href: string; readonly label: string }>>;

interface Props {
  readonly lang: Lang;
  readonly incident: Incident;
  readonly closing: Closing;
  readonly lessons: LessonLinks;
  readonly earlier?: Fields | undefined;
  /** The ways on. */
  readonly children: ComponentChildren;
}

/** A script line as the learner would carry it out. Waits are left out. */
function solutionStep(line: ScriptLine, lang: Lang): string[] {
  if (line.kind === 'command') return [`\`${line.host}# ${line.text}\``];
  if (line.kind !== 'fault') return [];
  const { fault } = line;
  if (fault.kind !== 'power-on' && fault.kind !== 'plug' && fault.kind !== 'plug-disk') return [];
  const part = 'nic' in fault ? ` ${fault.nic}` : 'disk' in fault ? ` ${fault.disk}` : '';
  return [`${fault.host}${part}: ${drillTexts(lang)(`job.${fault.kind}`)}`];
}

function Answer({ lang, incident, closing: { answer } }: Pick<Props, 'lang' | 'incident' | 'closing'>) {
  if (answer === undefined) return null;
  const text = drillTexts(lang);
  const isRight = answer === incident.cause.id;
  const named = incident.choices.find(({ id }) => id === answer)?.text;
  return (
    <p class="drill-answer" data-result={isRight ? 'solved' : 'unsolved'}>
      {isRight ? <CircleCheck /> : <CircleX />}{' '}
      <span>
        <Words
          text={named ? text(isRight ? 'answer.right' : 'answer.wrong', { named }) : text('answer.none')}
        />
      </span>
    </p>
  );
}

function Clue({ lang, clue }: { readonly lang: Lang; readonly clue: ClueResult }) {
  const text = drillTexts(lang);
  const { command, shows, typed, isFound } = clue;
  const status = typed === undefined ? 'untyped' : isFound ? 'found' : 'missed';
  return (
    <li data-status={status}>
      <code>{`${command.host}# ${command.text}`}</code>
      <samp>… {shows.trim()} …</samp>
      <span class="drill-label">
        {text(`clue.${status}`, { host: command.host })} {typed && <code>{typed}</code>}
      </span>
    </li>
  );
}

export function DebriefView({ lang, incident, closing, lessons, earlier, children }: Props) {
  const text = drillTexts(lang);
  const lesson = lessons[incident.reading[0] ?? ''];
  const paragraph = (words: string) => (
    <p>
      <Words text={words} />
    </p>
  );
  return (
    <div class="drill drill-debrief">
      <div class="drill-text">
        <p class="drill-label">{incident.exercise.title}</p>
        <Verdict {...{ lang, closing }} />
        <h3>{text('cause')}</h3>
        <Answer {...{ lang, incident, closing }} />
        {paragraph(incident.cause.text)}
        <h3>{text('clues')}</h3>
        <ul class="drill-clues">
          {closing.debrief.clues.map((clue) => (
            <Clue key={clue.command} {...{ lang, clue }} />
          ))}
        </ul>
        {closing.debrief.clues.some(({ isFound }) => !isFound) ? (
          <p class="drill-label">{text('cluesNote')}</p>
        ) : null}
        <h3>{text('fix')}</h3>
        {paragraph(incident.fix)}
        <details class="drill-notes">
          <summary>{text('steps')}</summary>
          <ol>
            {incident.step.solution
              .flatMap((line) => solutionStep(line, lang))
              .map((step) => (
                <li key={step}>
                  <Words text={step} />
                </li>
              ))}
          </ol>
        </details>
        <h3>{text('trap')}</h3>
        {paragraph(incident.trap.text)}
        {earlier ? <EarlierAttempt lang={lang} fields={earlier} /> : null}
        {lesson && (
          <>
            <h3>{text('reread')}</h3>
            <p>
              <a href={lesson.href}>{lesson.label}</a>
            </p>
          </>
        )}
      </div>
      <div class="drill-actions">{children}</div>
    </div>
  );
}
