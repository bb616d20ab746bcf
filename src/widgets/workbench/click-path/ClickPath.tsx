/** Renders a click path: the steps that perform a task in the web interface. */
import { CommandLine, PlainCommandLine } from '../task-pane/CommandLine.tsx';
import './click-path.css';
import { ARROW, type PathStep } from './step.ts';

interface Props {
  readonly steps: readonly PathStep[];
  /**
   * How much to show: `all` shows every step in full; `where` only the location, without table rows, values and
   * commands; `commands` adds the commands for which there is no click.
   */
  readonly detail: 'where' | 'commands' | 'all';
  /** Set beside a terminal, where a click inserts a command. */
  readonly canInsert?: boolean;
}

/** Merges the steps with the same location, and the Shell steps with the same reason, into one hint each. */
function hintsOf(steps: readonly PathStep[], keepsCommands: boolean): PathStep[] {
  const placeOf = ({ crumbs }: PathStep) => crumbs.filter(({ isRow }) => !isRow);
  const keyOf = (step: PathStep) => JSON.stringify(step.command ? [step.note] : [step.tab, placeOf(step)]);
  return steps.flatMap((step) => {
    // In a longer path, a heading and a reason for each command would push the question off the screen.
    if (step.command && keepsCommands)
      return [steps.length === 1 ? step : { ...step, crumbs: [], note: undefined }];
    const same = steps.filter((other) => keyOf(other) === keyOf(step));
    if (same[0] !== step) return [];
    const hosts = [...new Set(same.map(({ command }) => command?.host))].join(', ');
    const crumbs = step.command ? [{ label: `${step.crumbs.at(-1)?.label} (${hosts})` }] : placeOf(step);
    return [{ tab: step.tab, crumbs, groups: [], note: same.find(({ note }) => note)?.note }];
  });
}

function Step({
  step,
  isNoteNew,
  canInsert,
}: { readonly step: PathStep; readonly isNoteNew: boolean } & Pick<Props, 'canInsert'>) {
  const Command = canInsert ? CommandLine : PlainCommandLine;
  const { tab, crumbs, groups, submit, command, note } = step;
  const labels = crumbs.map(({ label }) => label);
  const hasFields = groups.length > 0;
  return (
    <li>
      {tab} <b>{(hasFields || submit === undefined ? labels : [...labels, submit]).join(ARROW)}</b>
      {groups.map(({ place, fields }) => (
        <div class="click-path-group" key={place.join()}>
          {place.length > 0 && <i>{place.join(ARROW)}</i>}
          <dl>
            {fields.map(({ label, value }) => (
              <div key={label}>
                <dt>{label}:</dt> <dd>{value}</dd>
              </div>
            ))}
          </dl>
        </div>
      ))}
      {hasFields && <b class="click-path-line">→ {submit}</b>}
      {command && <Command host={command.host} line={command.text} />}
      {note !== undefined && isNoteNew && <small class="click-path-line">{note}</small>}
    </li>
  );
}

export function ClickPath({ steps, detail, canInsert }: Props) {
  const shown = detail === 'all' ? steps : hintsOf(steps, detail === 'commands');
  return (
    <ol class={shown.length === 1 ? 'click-path is-single' : 'click-path'}>
      {shown.map((step, at) => (
        <Step
          key={at}
          step={step}
          canInsert={canInsert}
          isNoteNew={shown.findIndex(({ note }) => note === step.note) === at}
        />
      ))}
    </ol>
  );
}
