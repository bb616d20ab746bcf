/** Lists the risks found in a pasted cluster by severity, each with its fix. */
import { Fragment } from 'preact';
import { useMemo, useState } from 'preact/hooks';
import type { Cluster } from '#my-cluster/assumptions.ts';
import type { Row } from '#my-cluster/report/types.ts';
import { withFix } from '#my-cluster/risks/fixed.ts';
import { type Assessment, commandBlocks, type Finding } from '#my-cluster/sentences/report-text.ts';
import { type ClusterTexts, myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { CopyButton } from '../../ui/frame/CopyButton.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { FixTrial } from './FixTrial.tsx';
import { Badge, SEVERITY_TONES } from './Severity.tsx';

interface Props {
  readonly cluster: Cluster;
  readonly assessment: Assessment;
  /** The results of all simulated failures; absent until the simulation has finished. */
  readonly rows?: readonly Row[];
}

interface ItemProps extends Props {
  readonly finding: Finding;
  readonly isTried: boolean;
  readonly onTry: () => void;
}

export function riskElementId({ risk }: Finding): string {
  return `mc-risk-${encodeURIComponent(risk.id)}`;
}

function Commands({ text, finding }: { readonly text: ClusterTexts; readonly finding: Finding }) {
  return commandBlocks(finding).map(({ node, lines, condition }, at) => (
    <Fragment key={at}>
      {condition ? (
        <p>
          <b>{condition}</b>
        </p>
      ) : null}
      <figure class="mc-commands">
        <figcaption>{text('report.runOn', { node })}</figcaption>
        <pre>
          {lines.map((line, place) => (
            <code key={place}>{`${line}\n`}</code>
          ))}
        </pre>
        <div class="mc-actions mc-screen">
          <CopyButton
            label={text('advice.copy', { node })}
            copied={text('copied')}
            refused={text('copyRefused')}
            content={async () => lines.join('\n')}
          />
        </div>
      </figure>
    </Fragment>
  ));
}

function RiskItem({ cluster, assessment, rows, finding, isTried, onTry }: ItemProps) {
  const lang = useLang();
  const text = myClusterTexts(lang);
  const { risk, title, why, fix, page } = finding;
  const [isOpen, setOpen] = useState(false);
  const fixed = useMemo(() => rows && withFix(cluster, risk), [cluster, risk, rows]);
  const id = riskElementId(finding);
  const tone = SEVERITY_TONES[risk.severity];
  return (
    <li id={id} class="mc-risk" data-tone={tone} tabIndex={-1}>
      <h4>
        <Badge tone={tone} word={text(`severity.${risk.severity}`)} /> {title}
      </h4>
      <p>{why}</p>
      <div class="mc-risk-actions mc-screen">
        <button
          type="button"
          class="button-link mc-link"
          aria-expanded={isOpen}
          aria-controls={`${id}-fix`}
          aria-label={`${text('advice.fix')}: ${title}`}
          onClick={() => setOpen(!isOpen)}
        >
          {text('advice.fix')}
        </button>
        {fixed ? (
          <button
            type="button"
            class="button-link mc-link"
            aria-expanded={isTried}
            aria-label={`${text('trial.start')}: ${title}`}
            onClick={() => {
              if (!isTried) setOpen(true);
              onTry();
            }}
          >
            {text('trial.start')}
          </button>
        ) : null}
      </div>
      {isTried && fixed && rows ? (
        <FixTrial
          text={text}
          cluster={cluster}
          rows={rows}
          assessment={assessment}
          finding={finding}
          fixed={fixed}
        />
      ) : null}
      <div id={`${id}-fix`} class="mc-fix" data-open={isOpen}>
        <p>
          <b>{text('report.fix')}:</b> {fix}{' '}
          <a href={new URL(pagePath(lang, page), location.href).href} target="_blank" rel="noopener">
            {text(page.startsWith('how-to/') ? 'advice.guide' : 'advice.lesson')}
          </a>
        </p>
        <Commands text={text} finding={finding} />
      </div>
    </li>
  );
}

export function Risks(props: Props) {
  // Simulating a fix needs its own worker, so only one fix is tried at a time.
  const [tried, setTried] = useState<Finding>();
  return (
    <ul class="plain-list mc-risks">
      {props.assessment.findings.map((finding) => (
        <RiskItem
          key={finding.risk.id}
          {...props}
          finding={finding}
          isTried={tried === finding}
          onTry={() => setTried(tried === finding ? undefined : finding)}
        />
      ))}
    </ul>
  );
}
