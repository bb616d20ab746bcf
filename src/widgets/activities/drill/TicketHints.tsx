/**
 * Shows a troubleshooting ticket's hints in order: the author's hints, then where to find evidence of the cause, then
 * the fix. `shown` is the number of hints revealed so far.
 */
import type { ComponentChildren } from 'preact';
import { type Command, commandsOf } from '#course/script/script.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { ClickPath } from '../../workbench/click-path/ClickPath.tsx';
import { inputMode } from '../../workbench/input-mode.ts';
import { TextWithCommands } from '../../workbench/task-pane/CommandLine.tsx';
import { reveal } from '../../workbench/task-pane/reveal.ts';
import { commandsIn } from './directions.ts';
import { type CaseProps, FurtherReading } from './FurtherReading.tsx';
import { drillTexts } from './texts.ts';
import { useDirections } from './useDirections.ts';

export function TicketHints({ shown, ...props }: CaseProps & { readonly shown: number }) {
  const { incident } = props;
  const text = drillTexts(useLang());
  const directions = useDirections(incident);
  if (!directions) return null;
  const hint = (markdown: string, commands: readonly Command[], more?: ComponentChildren) => (
    <div key={markdown}>
      <p>
        <TextWithCommands commands={commands} text={markdown} />
      </p>
      {more}
    </div>
  );
  const hints = [
    ...directions.hints.map((markdown, at) =>
      hint(markdown, commandsIn(incident.step.hints[at] ?? '', incident)),
    ),
    hint(text('hintClues'), [], <ClickPath canInsert steps={directions.clues.flat()} detail="all" />),
    hint(
      incident.fix,
      commandsOf(incident.step.solution),
      <>
        {inputMode.value === 'click' ? <ClickPath steps={directions.solution} detail="where" /> : null}
        <FurtherReading {...props} />
      </>,
    ),
  ];
  return (
    <>
      <div class="drill-hint" key={shown} ref={reveal}>
        <h3>{text('hint', { number: shown, hints: hints.length })}</h3>
        {hints[shown - 1]}
      </div>
      {shown > 1 ? (
        <details class="drill-notes">
          <summary>{text('earlierHints')}</summary>
          {hints.slice(0, shown - 1)}
        </details>
      ) : null}
    </>
  );
}
