/** Everything below the paste box: the cluster as it was understood, its risks, and the failure report. */
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { Assumptions, Cluster } from '../../../course/inspect/inventory.ts';
import type { LineRange, Paste } from '../../../course/inspect/parse/paste.ts';
import { RISK_LESSONS, risksOf } from '../../../course/inspect/report/risks.ts';
import { assumedSentences } from '../../../course/inspect/sentences/assumed-text.ts';
import { riskSummary, riskText } from '../../../course/inspect/sentences/input-text.ts';
import { withAssumedStorage } from '../../../course/inspect/twin/guests.ts';
import { Checkbox } from '../../ui/controls/Checkbox.tsx';
import { linkWith } from '../../ui/frame/address.ts';
import { CopyButton } from '../../ui/frame/CopyButton.tsx';
import { pagePath } from '../../ui/frame/page-path.ts';
import type { Lang } from '../../ui/frame/texts.ts';
import { AssumptionFields } from './AssumptionFields.tsx';
import { FailureReport } from './FailureReport.tsx';
import { NodeCards } from './NodeCards.tsx';
import { Notes, ReadLines } from './ReadLines.tsx';
import { encodeCluster, WIDGET_ID } from './share-link.ts';
import { myClusterTexts } from './texts.ts';

interface Props {
  readonly lang: Lang;
  readonly cluster: Cluster;
  readonly paste?: Paste;
  readonly onAssume: (assumptions: Assumptions) => void;
  readonly onShowLines: (range: LineRange) => void;
}

function Risks({ lang, cluster }: Pick<Props, 'lang' | 'cluster'>) {
  const text = myClusterTexts(lang);
  const risks = risksOf(cluster);
  const summary = riskSummary(text, cluster, risks.length);
  if (risks.length === 0) return <p>{summary}</p>;
  return (
    <>
      <ul class="mc-risks">
        {risks.map((risk) => {
          const { title, why } = riskText(text, risk);
          return (
            <li key={why}>
              <b data-tone={risk.code === 'poolDown' || risk.code === 'noQuorum' ? 'failed' : 'degraded'}>
                {title}
              </b>
              {why}{' '}
              <a
                href={pagePath(lang, RISK_LESSONS[risk.code])}
                target="_blank"
                rel="noopener"
                aria-label={`${text('risks.lesson')}: ${title}`}
              >
                {text('risks.lesson')}
              </a>
            </li>
          );
        })}
      </ul>
      {summary ? <p class="mc-muted">{summary}</p> : null}
    </>
  );
}

function Actions({ lang, cluster }: Pick<Props, 'lang' | 'cluster'>) {
  const text = myClusterTexts(lang);
  const [keepsNames, setKeepsNames] = useState(false);
  return (
    <div class="mc-actions mc-share">
      <button type="button" class="button" onClick={() => print()}>
        {text('print')}
      </button>
      <CopyButton
        key={keepsNames}
        label={text('share.copy')}
        copied={text(keepsNames ? 'share.copiedReal' : 'share.copiedNeutral')}
        refused={text('copyRefused')}
        content={async () => linkWith(WIDGET_ID, encodeCluster(cluster, keepsNames))}
      />
      <Checkbox label={text('share.keepNames')} value={keepsNames} onChange={setKeepsNames} />
    </div>
  );
}

export function Report({ lang, cluster: pasted, paste, onAssume, onShowLines }: Props) {
  const text = myClusterTexts(lang);
  const cluster = useMemo(() => withAssumedStorage(pasted), [pasted]);
  const assumed = useMemo(() => assumedSentences(text, pasted), [pasted]);
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    heading.current?.focus({ preventScroll: true });
    heading.current?.scrollIntoView();
  }, [pasted.inventory]);
  const assumedList = (
    <ul class="mc-list">
      {assumed.map((sentence) => (
        <li key={sentence}>{sentence}</li>
      ))}
    </ul>
  );
  return (
    <section class="mc-report" aria-labelledby="mc-title">
      <h2 id="mc-title" ref={heading} tabIndex={-1}>
        {text('title', { name: cluster.inventory.name })}
      </h2>
      <p class="mc-muted">{text('disclaimer')}</p>
      <NodeCards lang={lang} cluster={cluster} />
      {paste ? <Notes {...{ text, paste, onShowLines }} /> : null}
      <h3>{text('risks.title')}</h3>
      <Risks lang={lang} cluster={cluster} />
      <h3>{text('report.title')}</h3>
      <div class="mc-folds">
        {paste ? <ReadLines {...{ text, paste, onShowLines }} /> : null}
        <details>
          <summary>
            {text('assumed.title')} <small>{text('assumed.note', { count: assumed.length })}</small>
          </summary>
          <AssumptionFields lang={lang} cluster={pasted} onChange={onAssume} />
          {assumedList}
        </details>
      </div>
      <FailureReport lang={lang} cluster={cluster} />
      <div class="mc-paper">
        <h3>{text('assumed.title')}</h3>
        {assumedList}
      </div>
      <Actions lang={lang} cluster={pasted} />
    </section>
  );
}
