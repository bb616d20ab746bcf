/**
 * Shows a learner's earlier attempt at a drill, which cannot be resumed because the drill's fault has since been
 * revised. Lists its actions and links to a replay in the sandbox.
 */
import { useMemo } from 'preact/hooks';
import { journalOf } from '#course/assignment/journal.ts';
import { decodeRun } from '#course/run/saved-run.ts';
import { type Fields, fragmentTo } from '../../ui/frame/fragment.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { ActionList } from '../../workbench/ActionList.tsx';
import { drillTexts } from './texts.ts';

export function EarlierAttempt({ fields }: { readonly fields: Fields }) {
  const lang = useLang();
  const text = drillTexts(lang);
  const { run = '' } = fields;
  const read = useMemo(() => decodeRun(run), [run]);
  return (
    <details class="drill-notes">
      <summary>{text('earlier')}</summary>
      {read.ok ? <ActionList entries={journalOf(read.run).entries} /> : null}
      <p>
        <a href={pagePath(lang, 'sandbox') + fragmentTo('sandbox', { run })}>{text('earlier.open')}</a>
      </p>
    </details>
  );
}
