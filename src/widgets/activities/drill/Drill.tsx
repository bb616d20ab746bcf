/**
 * The page of a troubleshooting drill. Reads the case number, which identifies the drill and its variant, from the
 * URL and loads that incident.
 */
import { useEffect, useState } from 'preact/hooks';
import { type DrillCase, parseCase } from '#course/drill/case-number.ts';
import type { Incident } from '#course/drill/incident.ts';
import type { TicketEntry } from '#course/drill/tickets.ts';
import { Button, LinkButton } from '../../ui/controls/Button.tsx';
import { onAddressChange, partInAddress } from '../../ui/frame/address.ts';
import { withErrorBoundary } from '../../ui/frame/ErrorBoundary.tsx';
import { importWithRetry } from '../../ui/frame/import-with-retry.ts';
import { useLang } from '../../ui/frame/lang.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { useModule } from '../../ui/frame/useModule.ts';
import { progressStore } from '../../ui/progress/store.ts';
import { casePath, DRILL_PART, endangeredCase } from './cases.ts';
import type { LessonLinks } from './FurtherReading.tsx';
import { drillTexts } from './texts.ts';

interface Props {
  readonly tickets: readonly TicketEntry[];
  readonly lessons: LessonLinks;
}

type State =
  | 'loading'
  | 'noCase'
  | 'unknownCase'
  | {
      readonly drillCase: DrillCase;
      readonly incident: Incident;
      readonly endangered: DrillCase | undefined;
    };

// Import these lazily. Static imports would move the simulator into the chunk that every cluster picture needs.
const loadView = () => import('./DrillView.tsx');
const loadIncidents = () => import('./load-incident.ts');

function useIncident({ tickets }: Props): State {
  const lang = useLang();
  const [number, setNumber] = useState<string | null>();
  const [state, setState] = useState<State>('loading');
  useEffect(() => {
    const read = () => {
      const part = partInAddress(DRILL_PART);
      if (part.kind === 'absent') setNumber(null);
      else setNumber(part.kind === 'fields' ? (part.fields.case ?? '') : '');
    };
    read();
    return onAddressChange(read);
  }, []);
  useEffect(() => {
    if (number === undefined) return undefined;
    const drillCase = parseCase(tickets, number ?? '');
    if (!drillCase) return setState(number === null ? 'noCase' : 'unknownCase');
    let isCurrent = true;
    void importWithRetry(loadIncidents)
      .then(({ loadIncidentForAttempt }) => loadIncidentForAttempt(drillCase, lang, progressStore.record))
      .then(
        (incident) =>
          isCurrent &&
          setState({ drillCase, incident, endangered: endangeredCase(progressStore.record, drillCase) }),
      );
    return () => {
      isCurrent = false;
    };
  }, [number]);
  return state;
}

function Drill(props: Props) {
  const lang = useLang();
  const { lessons } = props;
  const text = drillTexts(lang);
  const state = useIncident(props);
  const view = useModule(loadView, true);
  const [confirmed, setConfirmed] = useState<DrillCase>();
  if (typeof state !== 'string' && view) {
    const { drillCase, incident, endangered } = state;
    if (!endangered || confirmed === drillCase)
      return (
        <view.DrillView key={drillCase.number} lessons={lessons} drillCase={drillCase} incident={incident} />
      );
    return (
      <div class="drill-unfinished">
        <p role="status">{text('unfinished', { number: String(endangered.number) })}</p>
        <div class="button-row">
          <LinkButton isPrimary href={casePath(lang, endangered.number)}>
            {text('unfinished.continue')}
          </LinkButton>
          <Button onClick={() => setConfirmed(drillCase)}>{text('unfinished.replace')}</Button>
        </div>
      </div>
    );
  }
  return (
    <p role="status">
      {text(typeof state === 'string' ? state : 'loading')}{' '}
      <a href={pagePath(lang, 'drills')}>{text('queue')}</a>
    </p>
  );
}

export default withErrorBoundary(Drill);
