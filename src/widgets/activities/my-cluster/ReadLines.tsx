/** Lists the pasted lines that were read, ignored or unclear. A line number selects its lines in the paste box. */
import type { LineRange, Paste } from '#my-cluster/parse/paste.ts';
import { rangeText } from '#my-cluster/sentences/input-text.ts';
import type { ClusterTexts } from '#my-cluster/sentences/texts.ts';

const ENTRIES_SHOWN = 40;

interface Props {
  readonly text: ClusterTexts;
  readonly paste: Paste;
  readonly onShowLines: (range: LineRange) => void;
}

function LineList({
  text,
  onShowLines,
  entries,
}: Props & { readonly entries: readonly (LineRange & { readonly text: string })[] }) {
  return (
    <ul class="plain-list mc-lines">
      {entries.slice(0, ENTRIES_SHOWN).map((entry) => (
        <li key={`${entry.from} ${entry.text}`}>
          <button type="button" class="button-link" onClick={() => onShowLines(entry)}>
            {rangeText(text, entry)}
          </button>
          <span>{entry.text}</span>
        </li>
      ))}
      {entries.length > ENTRIES_SHOWN ? (
        <li>{text('read.more', { count: entries.length - ENTRIES_SHOWN })}</li>
      ) : null}
    </ul>
  );
}

export function Notes(props: Props) {
  const { text, paste } = props;
  if (paste.notes.length === 0) return null;
  const entries = paste.notes.map(({ code, line, values }) => ({
    from: line,
    to: line,
    text: text(`note.${code}`, values),
  }));
  return (
    <>
      <h3>{text('notes.title')}</h3>
      <LineList {...props} entries={entries} />
    </>
  );
}

export function ReadLines(props: Props) {
  const { text } = props;
  const { read, ignored } = props.paste;
  const formats = [...new Set(read.map(({ format }) => format))].join(', ');
  return (
    <details>
      <summary>
        {text('read.title')}{' '}
        <small>
          {formats}; {text('read.ignoredCount', { count: ignored.length })}
        </small>
      </summary>
      <div class="mc-columns">
        <div>
          <b>{text('read.read')}</b>
          <LineList {...props} entries={read.map((range) => ({ ...range, text: range.format }))} />
        </div>
        <div>
          <b>{text('read.ignored')}</b>
          {ignored.length > 0 ? (
            <LineList {...props} entries={ignored} />
          ) : (
            <p>{text('read.nothingIgnored')}</p>
          )}
        </div>
      </div>
    </details>
  );
}
