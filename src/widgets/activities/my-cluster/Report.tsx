/**
 * The "My cluster" report: the verdict, the risks, what was not checked, the simulated failures, and the parsed
 * input.
 */
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Assumptions, Cluster } from '#my-cluster/assumptions.ts';
import type { LineRange, Paste } from '#my-cluster/parse/paste.ts';
import { assumedSentences } from '#my-cluster/sentences/assumed-text.ts';
import { neverChecked } from '#my-cluster/sentences/never-checked.ts';
import { assess, dateText, isoDay, titleText } from '#my-cluster/sentences/report-text.ts';
import { type ClusterTexts, myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { withAssumedStorage } from '#my-cluster/simulated-copy/guests.ts';
import { announced } from '../../ui/announce/announced.ts';
import { Button } from '../../ui/controls/Button.tsx';
import { Checkbox } from '../../ui/controls/Checkbox.tsx';
import { linkWith } from '../../ui/frame/address.ts';
import { CopyButton } from '../../ui/frame/CopyButton.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { usePrinting } from '../../ui/frame/usePrinting.ts';
import { AssumptionFields } from './AssumptionFields.tsx';
import { FailureTable } from './FailureTable.tsx';
import { NodeCards } from './NodeCards.tsx';
import { Progress } from './Progress.tsx';
import { Notes, ReadLines } from './ReadLines.tsx';
import { Risks } from './Risks.tsx';
import { Verdict } from './Severity.tsx';
import { encodeCluster, WIDGET_ID } from './share-link.ts';
import { useSimulation } from './useSimulation.ts';
import './failures.css';
import './risks.css';

interface Props {
  readonly cluster: Cluster;
  readonly paste?: Paste;
  readonly source?: string;
  readonly onAssume: (assumptions: Assumptions) => void;
  readonly onShowLines: (range: LineRange) => void;
}

function Actions({ cluster }: Pick<Props, 'cluster'>) {
  const text = myClusterTexts(useLang());
  const [keepsNames, setKeepsNames] = useState(false);
  return (
    <div class="mc-actions mc-share">
      <Button onClick={() => print()}>{text('print')}</Button>
      <CopyButton
        key={keepsNames}
        label={text('share.copy')}
        copied={text(keepsNames ? 'share.copiedReal' : 'share.copiedNeutral')}
        refused={text('copyRefused')}
        content={async () => linkWith(WIDGET_ID, encodeCluster(cluster, keepsNames))}
      />
      {cluster.inventory.isAnonymised ? null : (
        <Checkbox label={text('share.keepNames')} value={keepsNames} onChange={setKeepsNames} />
      )}
    </div>
  );
}

function Sentences({ sentences }: { readonly sentences: readonly string[] }) {
  return (
    <ul class="mc-list">
      {sentences.map((sentence) => (
        <li key={sentence}>{sentence}</li>
      ))}
    </ul>
  );
}

const ALWAYS_SHOWN = 2;

/** The list of what is never checked. Where it stands below the verdict, most of it is folded. */
function NeverChecked({ text }: { readonly text: ClusterTexts }) {
  const [isWide] = useState(() => matchMedia('(width >= 64rem)').matches);
  const isPrinting = usePrinting();
  const labels = neverChecked(text);
  const rest = labels.slice(ALWAYS_SHOWN);
  return (
    <details class="mc-never" open={isWide || isPrinting}>
      <summary>
        <b>{text('never.title')}:</b>{' '}
        {text('more', { names: labels.slice(0, ALWAYS_SHOWN).join(', '), count: rest.length })}
      </summary>
      {rest.join('; ')}
    </details>
  );
}

export function Report({ cluster: pasted, paste, source, onAssume, onShowLines }: Props) {
  const lang = useLang();
  const text = myClusterTexts(lang);
  const cluster = useMemo(() => withAssumedStorage(pasted), [pasted]);
  const assumed = useMemo(() => assumedSentences(text, pasted), [pasted]);
  const simulation = useSimulation(cluster);
  const rows = simulation.phase === 'done' ? simulation.rows : undefined;
  const assessment = useMemo(() => assess(text, cluster, rows), [cluster, rows]);
  const { findings, notChecked } = assessment;
  const { date, isAnonymised } = cluster.inventory;
  // The report re-renders for every simulated failure. Memoising these elements keeps them from re-rendering with it.
  const risks = useMemo(() => <Risks cluster={cluster} assessment={assessment} rows={rows} />, [assessment]);
  const nodes = useMemo(() => <NodeCards cluster={cluster} source={source} />, [cluster, source]);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    heading.current?.focus({ preventScroll: true });
    heading.current?.scrollIntoView();
  }, [pasted.inventory]);
  useEffect(() => {
    // The Cancel button has disappeared and may have had the focus.
    if (rows && document.activeElement === document.body) heading.current?.focus({ preventScroll: true });
  }, [rows]);
  const failureCountText =
    rows?.length === 0
      ? text('report.nothing')
      : `${text('report.done', { total: simulation.done })} ${text('report.merged')}`;
  return (
    <section class="mc-report" aria-labelledby="mc-title" data-phase={simulation.phase}>
      <h2 id="mc-title" ref={heading} tabIndex={-1} aria-describedby="mc-verdict">
        {titleText(text, cluster)}
      </h2>
      <div class="mc-result">
        <div id="mc-verdict" role="status" {...announced}>
          <Verdict text={text} assessment={assessment} />
        </div>
        <NeverChecked text={text} />
      </div>
      <p class="mc-muted">
        {dateText(text, lang, isoDay(new Date()), date)} {text('disclaimer')}
      </p>
      {isAnonymised ? (
        <p>
          <b>{text('anonymised')}</b>
        </p>
      ) : null}
      <Actions cluster={pasted} />
      <Progress text={text} simulation={simulation} />
      {findings.length > 0 ? (
        <>
          <h3>{text('report.risks')}</h3>
          {risks}
        </>
      ) : null}
      <h3>{text('report.notChecked')}</h3>
      {notChecked.length > 0 ? <Sentences sentences={notChecked} /> : null}
      {notChecked.length === 0 && rows ? <p>{text('report.allRead')}</p> : null}
      <h4>{text('assumed.title')}</h4>
      <Sentences sentences={assumed} />
      <div class="mc-folds">
        <details>
          <summary>{text('report.assume')}</summary>
          <AssumptionFields cluster={pasted} onChange={onAssume} />
          <Verdict text={text} assessment={assessment} />
        </details>
      </div>
      <h3>{text('report.title')}</h3>
      <p class="mc-muted mc-lead">{rows ? failureCountText : text('report.unfinished')}</p>
      {simulation.rows.length > 0 ? (
        <FailureTable cluster={cluster} findings={findings} rows={simulation.rows} />
      ) : null}
      <h3>{text('nodes')}</h3>
      {nodes}
      {paste ? <Notes text={text} paste={paste} onShowLines={onShowLines} /> : null}
      <div class="mc-folds">
        {paste ? <ReadLines text={text} paste={paste} onShowLines={onShowLines} /> : null}
      </div>
    </section>
  );
}
