/** Renders a click path: the steps that perform a task in the web interface. */
import './click-path.css';
import { ARROW, type PathStep } from './step.ts';

interface Props {
  readonly steps: readonly PathStep[];
  /**
   * How much to show: `all` shows every step in full; `where` only the location, without table rows, values and
   * commands.
   */
  readonly detail: 'where' | 'all';
}

/** Merges steps with the same location into one hint, keeping the first note. */
function hintsOf(steps: readonly PathStep[]): PathStep[] {
  const hints = new Map<string, PathStep>();
  for (const { tab, crumbs, note } of steps) {
    const place = { tab, crumbs: crumbs.filter(({ isRow }) => !isRow), groups: [] };
    const key = JSON.stringify(place);
    hints.set(key, { ...place, note: hints.get(key)?.note ?? note });
  }
  return [...hints.values()];
}

function Step({ step, isNoteNew }: { readonly step: PathStep; readonly isNoteNew: boolean }) {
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
      {command !== undefined && (
        <code class="click-path-line" translate={false}>
          {command}
        </code>
      )}
      {note !== undefined && isNoteNew && <small class="click-path-line">{note}</small>}
    </li>
  );
}

export function ClickPath({ steps, detail }: Props) {
  const shown = detail === 'all' ? steps : hintsOf(steps);
  return (
    <ol class={shown.length === 1 ? 'click-path is-single' : 'click-path'}>
      {shown.map((step, at) => (
        <Step key={at} step={step} isNoteNew={shown.findIndex(({ note }) => note === step.note) === at} />
      ))}
    </ol>
  );
}
